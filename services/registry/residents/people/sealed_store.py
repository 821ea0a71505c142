"""Stores of tables with encrypted columns."""

from collections.abc import Mapping
from typing import Any, ClassVar

import msgspec

from chassis.crypto.sealing import ColumnRef
from chassis.data.table_store import TableStore
from services.registry.residents.people.settings import get_person_settings


class SealedStore[K, V](TableStore[K, V]):
    """A store that encrypts the columns listed in `sealed`.

    The store must be declared with `upsert`, unless an update only ever empties these columns. Encrypted
    columns that are not text must also be listed in `as_json`. Where the size of such a column would reveal
    its content, it is padded to a multiple of `block_bytes`.
    """

    sealed: ClassVar[tuple[str, ...]]
    as_json: ClassVar[tuple[str, ...]] = ()
    block_bytes: ClassVar[int] = 1

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> V:
        """Decrypt a value. Raises: UnsealableError."""
        vault = get_person_settings().vault
        opened = {}
        for column in cls.sealed:
            sealed = row[column]
            text = None if sealed is None else vault.open(bytes(sealed), cls._make_column_ref(row, column))
            opened[column] = msgspec.json.decode(text) if text and column in cls.as_json else text
        return super().from_row({**row, **opened})

    @classmethod
    def to_row(cls, value: Any) -> dict[str, Any]:
        """Encrypt a value."""
        row = super().to_row(value)
        vault = get_person_settings().vault
        for column in cls.sealed:
            if row[column] is not None:
                text = cls._encode_padded(row[column]) if column in cls.as_json else row[column]
                row[column] = vault.seal(text, cls._make_column_ref(row, column))
        return row

    @classmethod
    def _encode_padded(cls, value: Any) -> str:
        encoded = msgspec.json.encode(value)
        return encoded.decode() + " " * (-len(encoded) % cls.block_bytes)

    @classmethod
    def _make_column_ref(cls, row: Mapping[str, Any], column: str) -> ColumnRef:
        return ColumnRef(cls.table.name, row[next(iter(cls.table.primary_key)).name], column)

"""Encrypts and decrypts the columns that identify a person."""

from typing import Any
from uuid import UUID

from chassis.crypto.sealing import ColumnRef, Vault
from contracts.registry.views.people import IdKind
from services.registry.residents.people.facts import FACTS, decode_facts, encode_facts
from services.registry.residents.people.person import Person

TABLE = "person"
SEALED = ("name", "id_number", "phone", "address")
FOUND = ("id_number", "phone")


def encrypt_person(person: Person, vault: Vault) -> dict[str, Any]:
    """Convert a person to an encrypted row."""
    key = str(person.person_id)
    row: dict[str, Any] = {
        "person_id": person.person_id,
        "birthday": person.birthday,
        "died_on": person.died_on,
        "id_kind": person.id_kind.value,
        FACTS: vault.seal(encode_facts(person.facts), ColumnRef(TABLE, key, FACTS)),
    }
    for column in SEALED:
        text = getattr(person, column)
        row[column] = None if text is None else vault.seal(text, ColumnRef(TABLE, key, column))
    for column in FOUND:
        text = getattr(person, column)
        row[f"{column}_index"] = None if text is None else vault.compute_person_index(text, column=column)
    return row


def decrypt_person(row: Any, vault: Vault) -> Person:
    """Convert an encrypted row to a person. Raises: UnsealableError."""
    return Person(
        person_id=row["person_id"],
        birthday=row["birthday"],
        died_on=row["died_on"],
        id_kind=IdKind(row["id_kind"]),
        facts=decode_facts(decrypt_column(row[FACTS], row["person_id"], FACTS, vault)),
        **{column: decrypt_column(row[column], row["person_id"], column, vault) for column in SEALED},
    )


def decrypt_column(sealed: bytes | None, person_id: UUID | str, column: str, vault: Vault) -> Any:
    """Decrypt one column. Raises: UnsealableError."""
    return None if sealed is None else vault.open(sealed, ColumnRef(TABLE, person_id, column))


def compute_indexes(person: Person, vault: Vault) -> dict[str, tuple[bytes, ...]]:
    """Return the keyed hashes to find a person by, per column."""
    return {
        column: vault.list_person_indexes(text, column=column)
        for column in FOUND
        if (text := getattr(person, column)) is not None
    }

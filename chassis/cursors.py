"""Cursors: opaque text that marks where a page of a list ends. Pure."""

from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Any

import msgspec

from chassis.refusal import MalformedCursor

_MAX_LENGTH = 200


class Cursors[C: tuple[Any, ...]]:
    """Encodes and decodes the pagination cursors of a list. `kind` is a named tuple of its sort keys."""

    def __init__(self, kind: type[C]) -> None:
        self._decoder = msgspec.json.Decoder(kind)

    def encode(self, position: C) -> str:
        """Encode a position in the list as a cursor, omitting trailing fields that are None."""
        values = list(position)
        while values[-1] is None:
            values.pop()
        return _to_base64(msgspec.json.encode(values))

    def decode(self, text: str | None) -> C | None:
        """Return the position of a cursor, or None for the first page. Raises: MalformedCursor."""
        if text is None:
            return None
        if len(text) > _MAX_LENGTH:
            raise MalformedCursor
        try:
            content = urlsafe_b64decode(text.encode("ascii") + b"=" * (-len(text) % 4))
            position: C = self._decoder.decode(content)
        except (msgspec.MsgspecError, ValueError) as error:
            raise MalformedCursor from error
        without_zone = any(isinstance(each, datetime) and each.tzinfo is None for each in position)
        # Python ignores characters that are not base64.
        if without_zone or _to_base64(content) != text:
            raise MalformedCursor
        return position

    def page[T](
        self, rows: Sequence[T], limit: int, place_of: Callable[[T], C]
    ) -> tuple[tuple[T, ...], str | None]:
        """Return the first `limit` rows, and the cursor of the next page if there are more."""
        items = tuple(rows[:limit])
        return items, self.encode(place_of(items[-1])) if len(rows) > limit else None


def _to_base64(content: bytes) -> str:
    return urlsafe_b64encode(content).decode().rstrip("=")

"""Converts earlier versions of a message to the version that its handler takes. Pure."""

from collections.abc import Callable
from typing import Any, NamedTuple

import msgspec

from contracts.envelope import MalformedEvent, decode_data


class UnknownVersion(MalformedEvent):
    """An unknown version of a known message type. Skipping it would lose information."""


class Unliftable(MalformedEvent):
    """An earlier version cannot be converted, because the later one cannot express its content."""


class Version(NamedTuple):
    """One version of a message, and the conversions that turn it into the version that a handler takes."""

    payload: type[Any]
    lifts: tuple[Callable[[Any], Any], ...] = ()

    def read(self, data: msgspec.Raw) -> Any:
        """Return the payload in the version that the handler takes. Raises: MalformedEvent."""
        body = decode_data(data, self.payload)
        try:
            for lift in self.lifts:
                body = lift(body)
        except Exception as error:
            raise Unliftable(self.payload.type) from error
        return body


def list_versions(payload: type[Any]) -> list[Version]:
    """Return every version that can be read as `payload`, newest first."""
    found = [Version(payload)]
    while (earlier := getattr(found[-1].payload, "earlier", None)) is not None:
        newer = found[-1]
        found.append(Version(earlier, (newer.payload.lift, *newer.lifts)))
    return found


def strip_version(type_: str) -> str:
    """Return a message type without its version: `x.y.happened` for `x.y.happened.v2`."""
    name, mark, _ = type_.rpartition(".v")
    return name if mark else type_

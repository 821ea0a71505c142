"""Initialises msgspec's type information before several threads decode at once."""

from collections.abc import Iterator
from contextlib import suppress
from functools import cache

import msgspec


@cache
def prepare_types() -> None:
    """Build a decoder for every struct defined so far. Call this before starting threads.

    msgspec builds its information about a type when it first decodes the type. If several threads do that at
    the same time, the process can crash with a segmentation fault.
    """
    for structure in set(_iter_subclasses(msgspec.Struct)):
        # Some are never decoded as a whole, and msgspec cannot read them.
        with suppress(TypeError):
            msgspec.json.Decoder(structure)


def _iter_subclasses(base: type[msgspec.Struct]) -> Iterator[type[msgspec.Struct]]:
    for structure in base.__subclasses__():
        yield structure
        yield from _iter_subclasses(structure)

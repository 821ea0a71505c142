"""Declares what becomes of a feature's open matters when somebody dies, moves or leaves a post."""

from enum import StrEnum

import msgspec

from contracts.changes import Change


class Effect(StrEnum):
    """What a change does to an open matter."""

    FOLLOWS = "follows"
    ENDS = "ends"
    ASKS = "asks"
    STAYS = "stays"


class Matter(msgspec.Struct, frozen=True, kw_only=True):
    """One kind of open matter that names a person or a home. Each change stands in exactly one of its lists.

    The matter `follows` to whoever is responsible now, or resumes if a death is undone. It `ends`, and its
    `owner` is told. It `asks` its owner to decide, and is open until then. Or it `stays` as it is. `note`
    gives the details and the reasons. docs/reference/changes.md and the tests of changes are generated from
    these declarations.
    """

    name: str
    owner: str
    follows: tuple[Change, ...] = ()
    ends: tuple[Change, ...] = ()
    asks: tuple[Change, ...] = ()
    stays: tuple[Change, ...] = ()
    note: str

    def list_effects(self) -> list[tuple[Change, Effect]]:
        """Return each declared change with its effect."""
        return [(change, effect) for effect in Effect for change in getattr(self, effect.value)]


class NoOpenMatters(msgspec.Struct, frozen=True):
    """Declares `why` a feature that names persons or homes has no open matters that a change affects."""

    why: str

"""The order of dangers to life, for every list that puts them first. Pure."""

from enum import IntEnum

import sqlalchemy as sa

from chassis.data.sql import Condition, Expression, inline


class DangerRank(IntEnum):
    """Where a case or an order stands in a list, the lowest first. Cursors contain these numbers."""

    CERTAIN = 0
    POSSIBLE = 1
    DENIED = 2  # A possible danger, of which its reporter has said that it is none.
    NONE = 3


def rank_danger(*, danger: bool, certain: bool, denied: bool = False) -> DangerRank:
    """Return the rank of a case or an order."""
    if not danger:
        return DangerRank.NONE
    if certain:
        return DangerRank.CERTAIN
    return DangerRank.DENIED if denied else DangerRank.POSSIBLE


def build_rank(*, danger: Condition, possible: Condition, denied: Condition | None = None) -> Expression:
    """Return `rank_danger` as an SQL expression of these conditions; NULL counts as false."""
    return sa.case(
        (danger.is_not(sa.true()), inline(DangerRank.NONE)),
        (possible.is_not(sa.true()), inline(DangerRank.CERTAIN)),
        (sa.false() if denied is None else denied, inline(DangerRank.DENIED)),
        else_=inline(DangerRank.POSSIBLE),
    )


def get_cursor_rank(rank: DangerRank | None, *, danger: bool | None) -> int:
    """Return the danger rank at which a list continues after a cursor.

    A cursor of 0.4.0 or earlier records only whether its page ended at a danger. The list then continues
    among the dangers rated as certain, so a possible danger may be listed again, but none is skipped.
    """
    return int(rank_danger(danger=bool(danger), certain=True) if rank is None else rank)

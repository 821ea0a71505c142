"""Explains why a person joined or left the roll of a place. Pure."""

from datetime import date
from typing import NamedTuple
from uuid import UUID

from contracts.registry.views.people import RollReason

_OF_AGE = 18


class Elector(NamedTuple):
    """A person who is on only one of two compared rolls.

    `since` and `until` are the start and the end of the person's latest residence.
    """

    person_id: UUID
    name: str
    birthday: date
    died_on: date | None
    since: date | None
    until: date | None
    joined: bool


def explain_change(elector: Elector, before: date, *, made_on: date, owners: bool) -> RollReason:
    """Return why a person is on only one of two rolls.

    The earlier roll was compiled on the day `made_on`, and lists the electors as of the day `before`.
    """
    if elector.died_on is not None:
        return RollReason.DIED
    if owners:
        return RollReason.PROPERTY
    if elector.joined and _is_minor(elector.birthday, before):
        return RollReason.CAME_OF_AGE
    moved = elector.since if elector.joined else elector.until or elector.since
    return RollReason.MOVED if moved is not None and moved >= made_on else RollReason.CORRECTED


def _is_minor(birthday: date, day: date) -> bool:
    """Return whether a person born on `birthday` was under eighteen on a day."""
    return (birthday.year + _OF_AGE, birthday.month, birthday.day) > (day.year, day.month, day.day)

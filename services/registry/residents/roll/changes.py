"""Says what changed between two rolls of a place, and why. Pure."""

from datetime import date
from typing import NamedTuple
from uuid import UUID

from contracts.registry.views.people import RollReason

_OF_AGE = 18


class Elector(NamedTuple):
    """Somebody who is on one of two rolls; `since` and `until` are those of the latest residence."""

    person_id: UUID
    name: str
    birthday: date
    died_on: date | None
    since: date | None
    until: date | None
    joined: bool


def reason_of(elector: Elector, before: date, *, made_on: date, owners: bool) -> RollReason:
    """Return why somebody is on one of two rolls alone.

    The earlier one was made on `made_on` as of the day `before`.
    """
    if elector.died_on is not None:
        return RollReason.DIED
    if owners:
        return RollReason.PROPERTY
    if elector.joined and _is_younger(elector.birthday, before):
        return RollReason.CAME_OF_AGE
    moved = elector.since if elector.joined else elector.until or elector.since
    return RollReason.MOVED if moved is not None and moved >= made_on else RollReason.CORRECTED


def _is_younger(birthday: date, day: date) -> bool:
    """Return whether somebody was not of age on a day."""
    return (birthday.year + _OF_AGE, birthday.month, birthday.day) > (day.year, day.month, day.day)

"""Selects the people for a roll call, and sorts them by risk."""

from collections.abc import Collection, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from contracts.registry.views.canvasses import CanvassResult, CanvassTargetView
from contracts.registry.views.lists import CareNeed, PeopleFilter
from services.registry.residents.people.selection import select_people

_VERY_OLD = 80
_FRAIL = frozenset({CareNeed.LIVES_ALONE, CareNeed.LIMITED_MOBILITY, CareNeed.HAS_DISABILITY})
_CANNOT_WAIT = frozenset({CareNeed.NEEDS_POWER, CareNeed.CHILD_WITHOUT_CARER})
_IN_CARE = sa.text("""
SELECT person_id, household FROM commitment
WHERE kind IN ('visit', 'watch') AND state NOT IN ('kept', 'ended') AND NOT confidential
AND grid = ANY(:grids)
""")


class PersonAtRisk(NamedTuple):
    """A person's home, and the reasons why they are on a roll call."""

    household: str
    needs: tuple[CareNeed, ...]
    has_regular_care: bool


def find_people_at_risk(
    connection: Connection, buildings: Collection[str], *, today: date
) -> dict[UUID, PersonAtRisk]:
    """Return the residents with a care need, a watch or regular visits.

    Regular visits to a household count for its oldest member.
    """
    people = sorted(select_people(connection, PeopleFilter(), within=buildings, today=today))
    oldest = {each.household: each.person_id for each in reversed(people)}
    rows = connection.execute(_IN_CARE, {"grids": list({each.grid for each in people})})
    in_care = {person_id or oldest.get(household) for person_id, household in rows}
    at_risk = {}
    for person in people:
        needs = tuple(need for need in CareNeed if getattr(person.facts, need))
        is_in_care = person.person_id in in_care
        if needs or is_in_care:
            at_risk[person.person_id] = PersonAtRisk(person.household, needs, is_in_care)
    return at_risk


def sort_by_risk(
    targets: Sequence[CanvassTargetView], people: dict[UUID, PersonAtRisk]
) -> tuple[CanvassTargetView, ...]:
    """Add the risk factors to the targets, and sort them with the highest risk first.

    Somebody at high risk who has not opened comes before all others. A home that has asked for help ranks
    with those who cannot wait. Targets with the same risk stay in the order of their addresses.
    """

    def add_needs(target: CanvassTargetView) -> CanvassTargetView:
        found = people.get(target.person.person_id) if target.person else None
        if found is None:
            return target
        return replace(target, needs=found.needs, has_regular_care=found.has_regular_care)

    rated = (replace(each, is_high_risk=any(_rate_risk(each))) for each in map(add_needs, targets))
    return tuple(sorted(rated, key=_rate_urgency, reverse=True))


def _rate_urgency(target: CanvassTargetView) -> tuple[bool, bool, int]:
    return bool(target.is_high_risk) and target.result is CanvassResult.NOT_HOME, *_rate_risk(target)


def _rate_risk(target: CanvassTargetView) -> tuple[bool, int]:
    if target.report:
        return True, 0
    is_very_old = target.person is not None and target.person.age >= _VERY_OLD
    points = len(_FRAIL.intersection(target.needs)) + 2 * (is_very_old + target.has_regular_care)
    return not _CANNOT_WAIT.isdisjoint(target.needs), points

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
    return {
        each.person_id: PersonAtRisk(each.household, needs, each.person_id in in_care)
        for each in people
        if (needs := tuple(need for need in CareNeed if getattr(each.facts, need)))
        or each.person_id in in_care
    }


def sort_by_risk(
    targets: Sequence[CanvassTargetView], people: dict[UUID, PersonAtRisk]
) -> tuple[CanvassTargetView, ...]:
    """Add the risk factors to the targets, and sort them with the highest risk first.

    Somebody at high risk who has not opened comes before all others. A home that has asked for help ranks
    with those who cannot wait. Targets with the same risk stay in the order of their addresses.
    """
    explained = (
        replace(each, needs=found.needs, has_regular_care=found.has_regular_care)
        if each.person and (found := people.get(each.person.person_id))
        else each
        for each in targets
    )
    rated = (replace(each, is_high_risk=any(_rate_risk(each))) for each in explained)
    return tuple(sorted(rated, key=_rate_urgency, reverse=True))


def _rate_urgency(target: CanvassTargetView) -> tuple[bool, bool, int]:
    return bool(target.is_high_risk) and target.result is CanvassResult.NOT_HOME, *_rate_risk(target)


def _rate_risk(target: CanvassTargetView) -> tuple[bool, int]:
    if target.report:
        return True, 0
    is_very_old = target.person is not None and target.person.age >= _VERY_OLD
    points = len(_FRAIL.intersection(target.needs)) + 2 * (is_very_old + target.has_regular_care)
    return not _CANNOT_WAIT.isdisjoint(target.needs), points

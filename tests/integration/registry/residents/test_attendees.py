"""Who may attend an assembly, and the names on its sign-in sheet."""

from datetime import date
from uuid import uuid4

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.registry.queries.people import FindAdults, RevealNames
from contracts.vocabulary import Role
from services.registry.residents.roll.attendees import find_adults, reveal_names
from tests.integration.registry.residents.test_rolls import CLERK, HOME, NEXT_DOOR, do, settle
from tests.support.messages import rows
from tests.unit.registry.neighbours import moving

ELSEWHERE = Principal(subject=str(uuid4()), roles=frozenset({Role.COMMITTEE}), scope={"community": "c01"})


def test_only_adults_who_live_in_the_callers_community_are_found(estate: Database) -> None:
    here, gone = settle(estate, HOME, NEXT_DOOR)
    (child,) = settle(estate, HOME, birthday=date(2020, 1, 1), since=date(2020, 1, 1))
    do(estate, moving(person_id=gone, household=None, on=date(2025, 6, 1)))
    query = FindAdults(person_ids=(here, gone, child))
    assert [(each.person_id, each.household) for each in find_adults(estate, CLERK, query)] == [(here, HOME)]
    assert find_adults(estate, ELSEWHERE, query) == ()


def test_names_go_to_their_own_community_and_a_days_looks_are_logged_once(estate: Database) -> None:
    here, gone = settle(estate, HOME, NEXT_DOOR, name="欧阳小花")
    do(estate, moving(person_id=gone, household=None, on=date(2025, 6, 1)))

    def names(who: Principal) -> list[tuple[str, bool]]:
        found = reveal_names(
            estate, Context(principal=who, correlation_id="a test"), RevealNames(person_ids=(here, gone))
        )
        return [(each.name, bool(each.home_zh)) for each in found.items]

    assert names(ELSEWHERE) == []
    assert names(CLERK) == names(CLERK) == [("欧阳小花", True), ("欧阳小花", False)]
    assert [row[0] for row in rows(estate, "SELECT revealed_to FROM reveal")] == [CLERK.subject] * 2

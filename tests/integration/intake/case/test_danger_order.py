"""Every list that puts dangers first has them in the same order."""

from collections.abc import Callable
from functools import partial
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest

from contracts.intake.commands.cases import ClassifyCase
from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.danger import StateDanger
from contracts.intake.queries import ListCases, ListDangers, ListTriage
from contracts.intake.views.cases import PageOrder
from services.intake.case.queries.case_lists import list_cases
from services.intake.case.store.reads import find_cases
from services.intake.danger.handlers import list_dangers
from services.intake.triage.automatic.rules import needs_dispatcher
from services.intake.triage.desk import list_triage
from tests.integration.intake.case.test_escalation import DESCRIBED, GAS
from tests.integration.intake.district import DISPATCHER, RESIDENT, reported
from tests.integration.intake.incident.test_incident_page import page as incident_page
from tests.integration.intake.incident.test_incident_running import opened
from tests.integration.intake.running import Intake
from tests.unit.intake.danger.standard_rules import PLEA


def cases(intake: Intake, **fields: Any) -> Any:
    return list_cases(intake.database, DISPATCHER, ListCases(order=PageOrder.DUE, **fields))


def triage(intake: Intake, **fields: Any) -> Any:
    return list_triage(intake.database, DISPATCHER, ListTriage(**fields))


def in_reverse(intake: Intake) -> list[UUID]:
    """Report the least urgent first; return a certain, a possible and a denied danger, a plea and a lamp."""
    texts = ("路灯不亮", PLEA, DESCRIBED, DESCRIBED, GAS)
    found = [reported(intake, category=None, text=each).case_id for each in texts]
    intake.ask((StateDanger(command_id=uuid4(), case_id=found[2], in_danger=False), RESIDENT))
    return found[::-1]


@pytest.mark.parametrize("read", [cases, triage, partial(triage, order="due")])
def test_a_possible_danger_does_not_stand_before_a_certain_one(
    intake: Intake, read: Callable[..., Any]
) -> None:
    expected, found, cursor = in_reverse(intake), [], None
    for _ in expected:
        page = read(intake, limit=1, cursor=cursor)
        found += [each.case_id for each in page.items]
        cursor = page.next_cursor
    assert (found, cursor) == (expected, None)
    alarms = list_dangers(intake.database, DISPATCHER, ListDangers()).items
    assert [each.case_id for each in alarms] == expected[:3]


def test_what_resembles_a_danger_waits_for_a_dispatcher_without_an_alarm(intake: Intake) -> None:
    ordinary, plea = (reported(intake, text=each) for each in ("路灯不亮", PLEA))
    assert (ordinary.state, plea.state) == ("classified", "reported")
    assert list_dangers(intake.database, DISPATCHER, ListDangers()).items == ()
    assert [(each.case_id, each.resembles_danger) for each in triage(intake).items] == [(plea.case_id, True)]
    intake.ask((ClassifyCase(command_id=uuid4(), case_id=plea.case_id, category="0202"), DISPATCHER))
    assert not any(each.resembles_danger for each in cases(intake).items)


def test_an_addition_that_resembles_a_danger_brings_its_report_to_the_top(intake: Intake) -> None:
    first, second = (reported(intake, category=None, text=each).case_id for each in ("路灯不亮", "路面积水"))
    intake.ask((AddText(command_id=uuid4(), case_id=second, text=PLEA), RESIDENT))
    assert [each.case_id for each in triage(intake).items] == [second, first]


def test_an_incident_lists_a_certain_danger_before_a_possible_one(intake: Intake) -> None:
    main = opened(intake)
    certain, possible, denied, *_ = in_reverse(intake)
    found = [(each.case_id, each.certain) for each in incident_page(intake, main).dangers]
    assert found == [(certain, True), (possible, False), (denied, False)]


def test_the_events_of_a_danger_say_that_it_is_only_possible_until_it_is_certain(intake: Intake) -> None:
    case = reported(intake, category=None, text=DESCRIBED)
    intake.ask((StateDanger(command_id=uuid4(), case_id=case.case_id, in_danger=True), RESIDENT))
    assert [msgspec.json.decode(each.data).get("possible") for each in intake.emitted(case.case_id)] == [
        True,
        None,
    ]


def test_what_resembles_a_danger_joins_no_incident_by_itself(intake: Intake) -> None:
    main = opened(intake)
    calm, plea = (
        reported(intake, category=None, text=each, incident=main.case_id) for each in ("停水了", PLEA)
    )
    assert (calm.state, plea.state) == ("merged", "reported")


def test_what_resembles_a_danger_is_left_out_of_automatic_dispatch(intake: Intake) -> None:
    ids = [reported(intake, category=None, text=each).case_id for each in ("路灯不亮", PLEA)]
    with intake.database.reading() as connection:
        stored = find_cases(connection, ids)
    assert [needs_dispatcher(stored[each], ()) for each in ids] == [False, True]

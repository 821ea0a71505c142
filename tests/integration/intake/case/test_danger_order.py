"""Every list that puts dangers first has them in the same order."""

from base64 import urlsafe_b64encode
from collections.abc import Callable
from functools import partial
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest

from contracts.intake.commands.danger import StateDanger
from contracts.intake.queries import ListCases, ListDangers, ListTriage
from contracts.intake.views.cases import CaseSummary, PageOrder
from services.intake.case.danger_handlers import list_dangers
from services.intake.case.queries import list_cases
from services.intake.triage.desk import list_triage
from tests.integration.intake.case.test_escalation import DESCRIBED, GAS
from tests.integration.intake.district import DISPATCHER, RESIDENT, reported
from tests.integration.intake.incident.test_incident_page import page as incident_page
from tests.integration.intake.incident.test_incident_running import opened
from tests.integration.intake.running import Intake


def cases(intake: Intake, **fields: Any) -> Any:
    return list_cases(intake.database, DISPATCHER, ListCases(order=PageOrder.DUE, **fields))


def triage(intake: Intake, **fields: Any) -> Any:
    return list_triage(intake.database, DISPATCHER, ListTriage(**fields))


def in_reverse(intake: Intake) -> list[UUID]:
    """Report the least urgent first; return a certain danger, a possible one, a denied one and no danger."""
    texts = ("路灯不亮", DESCRIBED, DESCRIBED, GAS)
    calm, denied, possible, certain = (reported(intake, category=None, text=each).case_id for each in texts)
    intake.ask((StateDanger(command_id=uuid4(), case_id=denied, in_danger=False), RESIDENT))
    return [certain, possible, denied, calm]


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


@pytest.mark.parametrize(
    ("read", "released"),
    [
        (cases, lambda last: (last.reported_at, last.case_id, "due", last.danger, last.due_at)),
        (triage, lambda last: (last.danger, last.reported_at, last.case_id)),
        (triage, lambda last: (last.danger, last.reported_at, last.case_id, last.due_at)),
    ],
)
def test_a_cursor_of_an_earlier_release_skips_no_danger(
    intake: Intake, read: Callable[..., Any], released: Callable[[CaseSummary], tuple[object, ...]]
) -> None:
    expected = in_reverse(intake)
    summaries = {each.case_id: each for each in cases(intake).items}

    def after(case_id: UUID) -> list[UUID]:
        cursor = urlsafe_b64encode(msgspec.json.encode(released(summaries[case_id]))).decode().rstrip("=")
        return [each.case_id for each in read(intake, cursor=cursor).items]

    assert after(expected[1]) == expected
    assert after(expected[3]) == []


def test_an_incident_lists_a_certain_danger_before_a_possible_one(intake: Intake) -> None:
    main = opened(intake)
    certain, possible, denied, _ = in_reverse(intake)
    found = [(each.case_id, each.certain) for each in incident_page(intake, main).dangers]
    assert found == [(certain, True), (possible, False), (denied, False)]


def test_the_events_of_a_danger_say_that_it_is_only_possible_until_it_is_certain(intake: Intake) -> None:
    case = reported(intake, category=None, text=DESCRIBED)
    intake.ask((StateDanger(command_id=uuid4(), case_id=case.case_id, in_danger=True), RESIDENT))
    assert [msgspec.json.decode(each.data).get("possible") for each in intake.emitted(case.case_id)] == [
        True,
        None,
    ]

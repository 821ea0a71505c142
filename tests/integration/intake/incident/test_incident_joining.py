"""Reports join an incident and leave it."""

from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa

from contracts.intake.commands.cases import Allowance, MarkConfidential, MergeCase, SupportCase, WithdrawCase
from contracts.intake.commands.corrections import AddText, LeaveIncident
from contracts.intake.commands.incidents import ChangeIncident, DismissIncident
from contracts.intake.queries import GetCase
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case.queries.cases import get_case
from services.intake.incident.joining.handlers import update_members
from tests.integration.intake.district import (
    DISPATCHER,
    NEIGHBOUR,
    OFFICER,
    RESIDENT,
    a_report,
    answered,
    code_of,
    kinds,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake
from tests.support.incidents import an_opening

PLAIN: dict[str, Any] = {"separate": False, "evidence": ()}
RECORDING = Evidence(media_id=uuid4(), sha256="12" * 32, kind=MediaKind.SOUND)
GUEST = somebody("resident", guest="code")


def opened(intake: Intake, **changes: Any) -> UUID:
    opening = an_opening("c01", category="0202", starts_at=datetime.now(UTC) - timedelta(hours=1), **changes)
    intake.ask((opening, DISPATCHER))
    return opening.incident_id


def members_after_timer(intake: Intake) -> set[UUID]:
    update_members(intake.database)
    return {each for (each,) in intake.rows("SELECT case_id FROM cases WHERE master_id IS NOT NULL")}


@pytest.mark.parametrize("category", ["0202", None])
def test_a_matching_report_joins_without_an_order(intake: Intake, category: str | None) -> None:
    incident = opened(intake)
    case = reported(intake, category=category, **PLAIN)
    assert (case.incident_id, kinds(intake, case)) == (incident, ["reported", "merged"])


def test_dangers_secrets_and_recordings_never_join(intake: Intake) -> None:
    incident = opened(intake)
    for fields in ({"danger": True}, {"confidential": True}, {"evidence": (RECORDING,)}):
        case = reported(intake, somebody("resident"), incident=incident, **PLAIN | fields)
        merging = MergeCase(command_id=uuid4(), case_id=case.case_id, master_id=incident)
        assert code_of(intake.ask((merging, DISPATCHER))[0])
    assert not members_after_timer(intake)


def test_earlier_reports_join_unless_they_are_another_matter(intake: Intake) -> None:
    answered(intake, **PLAIN)
    same, excluded = reported(intake, **PLAIN), reported(intake, NEIGHBOUR, **PLAIN)
    for fields in ({"separate": True}, {"grid": "c02-g01"}, {"category": "0101"}, {"place_in_doubt": True}):
        reported(intake, somebody("resident"), **PLAIN | fields)
    opened(intake, excluded=(excluded.case_id,))
    assert members_after_timer(intake) == {same.case_id}


def test_a_second_tap_is_a_repeat_but_new_words_are_kept(intake: Intake) -> None:
    fields = PLAIN | {"incident": opened(intake)}
    first, second = reported(intake, **fields), reported(intake, **fields)
    assert (second.case_id, second.repeated) == (first.case_id, True)
    assert not reported(intake, text="楼后的路灯也不亮。", **fields).repeated


def test_a_report_that_its_reporter_takes_out_stays_out(intake: Intake) -> None:
    opened(intake)
    case = reported(intake, **PLAIN)
    foreign, own = intake.ask(
        *((LeaveIncident(command_id=uuid4(), case_id=case.case_id), who) for who in (NEIGHBOUR, RESIDENT))
    )
    assert (code_of(foreign), receipt(own).state) == ("forbidden", "reported")
    assert not members_after_timer(intake)


def test_a_report_leaves_when_it_turns_secret_or_gets_a_recording(intake: Intake) -> None:
    opened(intake)
    secret, spoken = reported(intake, **PLAIN), reported(intake, NEIGHBOUR, **PLAIN)
    outcomes = intake.ask(
        (MarkConfidential(command_id=uuid4(), case_id=secret.case_id), RESIDENT),
        (
            AddText(command_id=uuid4(), case_id=spoken.case_id, text="请听。", evidence=(RECORDING,)),
            NEIGHBOUR,
        ),
    )
    assert [receipt(each).state for each in outcomes] == ["merged", "merged"]
    assert not members_after_timer(intake)


def test_a_smaller_area_and_a_dismissal_release_reports(intake: Intake) -> None:
    incident = opened(intake)
    inside, outside = reported(intake, **PLAIN), reported(intake, grid="c02-g01", **PLAIN)
    reported(intake, grid="c01-g02", **PLAIN)
    intake.ask(
        (MergeCase(command_id=uuid4(), case_id=outside.case_id, master_id=incident), DISPATCHER),
        (
            ChangeIncident(command_id=uuid4(), incident_id=incident, title="停电", places=("c01-g01",)),
            DISPATCHER,
        ),
    )
    assert members_after_timer(intake) == {inside.case_id, outside.case_id}
    intake.ask((DismissIncident(command_id=uuid4(), incident_id=incident, reason="误报。"), DISPATCHER))
    assert not members_after_timer(intake)


def test_a_guest_beyond_the_limit_joins_unread_by_the_department(intake: Intake) -> None:
    incident, fields = opened(intake), PLAIN | {"allowance": Allowance.EXCEEDED}
    assert code_of(intake.ask((a_report(**fields), GUEST))[0]) == "guest_limit"
    reported(intake, GUEST, may_join=True, **fields)
    known = reported(intake, **PLAIN)
    view = get_case(intake.database, OFFICER, GetCase(case_id=incident))
    assert (view.merged_count, [each.case_id for each in view.merged]) == (2, [known.case_id])


def test_fifty_joins_cost_few_statements_and_leave_the_main_case_alone(intake: Intake) -> None:
    fields = PLAIN | {"incident": opened(intake)}
    reported(intake, **fields)
    main = "SELECT xmin::text, xmax::text FROM cases WHERE case_id = incident_id"
    before = intake.rows(main)
    statements: list[str] = []
    sa.event.listen(
        intake.database.engine, "before_cursor_execute", lambda _c, _k, sql, *_: statements.append(sql)
    )
    intake.ask(*((a_report(**fields), somebody("resident")) for _ in range(50)))
    assert len(statements) <= 12
    assert (len(members_after_timer(intake)), intake.rows(main)) == (51, before)


@pytest.mark.parametrize(
    ("step", "by"), [(SupportCase, RESIDENT), (WithdrawCase, somebody("clerk", community="c01"))]
)
def test_a_main_case_is_neither_supported_nor_withdrawn(intake: Intake, step: Any, by: Any) -> None:
    assert code_of(intake.ask((step(command_id=uuid4(), case_id=opened(intake)), by))[0]) == "forbidden"

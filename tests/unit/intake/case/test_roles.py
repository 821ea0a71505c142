"""Who may take a step of a case is what its table says, and nothing else."""

from typing import Any

import pytest
from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from contracts.intake.commands.applications import SupplyPapers
from contracts.intake.commands.corrections import ChangeHandling, RestoreCase, ResumeTriage, UnmergeCase
from contracts.intake.commands.mediation import RecordDispute
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.views.applications import Application
from contracts.intake.views.proceedings import CaseProceeding
from contracts.procedures import Finding, Procedure
from contracts.vocabulary import Kind
from services.intake.case.lifecycle.table import CASE, LOOP, PROCEDURES, SIDE
from services.intake.case.lifecycle.time_limits import start_wait
from services.intake.case.model.case import Case
from services.intake.case.model.states import State, Step
from services.intake.case.steps import (
    archiving,
    checking,
    classification,
    corrections,
    external_events,
    handling,
    reaching,
    reporting,
    restoring,
    return_visit,
    triage,
)
from services.intake.case.steps.merging import SupportedCase, merge, support
from services.intake.case.steps.reporting import ReportContext
from services.intake.case.steps.splitting import split
from services.intake.changes.steps import resume_wait, return_to_window
from services.intake.danger.steps import confirm, dismiss, time_out
from services.intake.proceedings.application.steps import Destination, supply
from services.intake.proceedings.common.conclusion import conclude
from services.intake.proceedings.mediation.steps import mediate_at_door, record_dispute
from tests.support.roles import check_roles_count, check_row_decides
from tests.support.traits import traits_of
from tests.unit.chassis.calendars import CHINA
from tests.unit.intake import asked
from tests.unit.intake.builders import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    GRID,
    INSPECTOR,
    LAMP,
    NEIGHBOUR,
    NOW,
    NUMBER,
    OFFICER,
    RESIDENT,
    RUBBISH,
    WORKER,
    a_bad_answer,
    a_case,
    a_check,
    a_decline,
    a_fact,
    a_good_answer,
    a_report,
    an_adoption,
)
from tests.unit.intake.case.examples import (
    ITEM,
    LATER,
    SIDE_COMMANDS,
    Move,
    a_case_for,
    asking,
    meeting,
    name_row,
)
from tests.unit.intake.case.test_reporting import classify

ARCHIVING: dict[str, Any] = {"expected_version": None, "salt": bytes(32), "now": NOW}


def bringing(*received: str) -> Move:
    """Return a move that brings some of the two papers for a certificate."""
    application = Application(item=ITEM, taken_on=NOW.date(), missing=ITEM.papers)
    record = CaseProceeding(application=application, waits_until=NOW.date())
    return lambda case, who: supply(
        case.with_changes(
            category=ITEM.category,
            stated_traits=traits_of(ITEM.category),
            household="h101",
            proceeding=record,
        ),
        SupplyPapers(command_id=case.case_id, case_id=case.case_id, received=received),
        who,
        Destination(LAMP, CHINA),
        now=NOW,
    )


COMMANDS: dict[Step, tuple[Principal, Move]] = {
    Step.REPORT: (
        WORKER,
        lambda _, who: reporting.report(a_report(), who, ReportContext(NUMBER, GRID), now=NOW),
    ),
    Step.SETTLE_ON_SPOT: (
        WORKER,
        lambda _, who: reporting.settle_on_spot(
            asked.a_settlement(), who, ReportContext(NUMBER, GRID, RUBBISH), now=NOW
        ),
    ),
    Step.WITHDRAW: (
        RESIDENT,
        lambda case, who: triage.withdraw(case, asked.a_withdrawal(), who, now=NOW),
    ),
    Step.ASK_REPORTER: (
        DISPATCHER,
        lambda case, who: triage.ask_reporter(case, asked.a_question(), who, CHINA, now=NOW),
    ),
    Step.MEDIATE_AT_DOOR: (WORKER, lambda case, who: mediate_at_door(case, who, now=NOW)),
    Step.NOTIFY_MISSING: (CLERK, bringing("甲")),
    Step.COMPLETE_PAPERS: (CLERK, bringing("甲", "乙")),
    Step.DISCONTINUE: SIDE_COMMANDS[Step.DISCONTINUE],
    Step.SEND_PAPERS: SIDE_COMMANDS[Step.SEND_PAPERS],
    Step.ISSUE_CERTIFICATE: (CLERK, bringing("甲", "乙")),
    Step.ASK_BY_DEPARTMENT: (
        OFFICER,
        lambda case, who: reaching.ask(case, asked.a_department_question(), who, now=NOW),
    ),
    Step.CORRECT_RATING: (
        RESIDENT,
        lambda case, who: return_visit.correct_rating(case, asked.a_corrected_rating(), who, now=NOW),
    ),
    Step.CORRECT_RESULT: (
        OFFICER,
        lambda case, who: corrections.correct_result(case, asked.a_corrected_result(), who, now=NOW),
    ),
    Step.ANSWER_QUESTION: (
        RESIDENT,
        lambda case, who: triage.answer_question(case, asked.an_answer(), who, now=NOW),
    ),
    Step.ADD_EVIDENCE: (
        RESIDENT,
        lambda case, who: corrections.add_evidence(case, asked.more_evidence(), who, now=NOW),
    ),
    Step.ADD_TEXT: (
        RESIDENT,
        lambda case, who: corrections.add_text(case, asked.an_addition(), who, now=NOW),
    ),
    Step.REMOVE_EVIDENCE: (
        RESIDENT,
        lambda case, who: corrections.remove_evidence(
            case, asked.a_removal(reason=asked.REASON), who, now=NOW
        ),
    ),
    Step.CORRECT_CATEGORY: (
        DISPATCHER,
        lambda case, who: classification.correct_category(
            case, asked.another_category(), who, RUBBISH, now=NOW
        ),
    ),
    Step.CHANGE_HANDLING: (
        DISPATCHER,
        asking(ChangeHandling, handling.change_handling, written=True, reason="咨询"),
    ),
    Step.RESUME_TRIAGE: (
        DISPATCHER,
        lambda case, who: triage.resume_triage(case, asked.with_reason(ResumeTriage), who, now=NOW),
    ),
    Step.UNMERGE: (
        DISPATCHER,
        lambda case, who: restoring.unmerge(
            case, asked.with_reason(UnmergeCase), who, master_number=NUMBER, now=NOW
        ),
    ),
    Step.RESTORE: (
        DISPATCHER,
        lambda case, who: restoring.restore(case, asked.with_reason(RestoreCase), who, now=NOW),
    ),
    Step.SUPPORT: (
        NEIGHBOUR,
        lambda case, who: support(SupportedCase(case, ()), asked.a_support(), who, now=NOW),
    ),
    Step.CORRECT_PLACE: (
        DISPATCHER,
        lambda case, who: corrections.correct_place(case, asked.a_correction(), who, None, now=NOW),
    ),
    Step.MERGE: (
        DISPATCHER,
        lambda case, who: merge(
            SupportedCase(case, ()), SupportedCase(a_case(), ()), asked.a_merging(), who, now=NOW
        ),
    ),
    Step.SPLIT: (
        DISPATCHER,
        lambda case, who: split(case, asked.a_split(), who, GRID, "second", now=NOW).first,
    ),
    Step.CONFIRM_DANGER: (
        DISPATCHER,
        lambda case, who: confirm(case, asked.a_confirmation(), who, now=NOW),
    ),
    Step.DISMISS_DANGER: (
        DISPATCHER,
        lambda case, who: dismiss(case, asked.a_dismissal(), who, None, now=NOW),
    ),
    Step.REFUSE: (DISPATCHER, lambda case, who: triage.refuse(case, asked.a_refusal(), who, now=NOW)),
    Step.CLASSIFY: (DISPATCHER, classify),
    Step.PASS_CHECK: (WORKER, lambda case, who: checking.pass_check(case, a_check(), who, now=NOW)),
    Step.FAIL_CHECK: (
        WORKER,
        lambda case, who: checking.fail_check(case, asked.a_failed_check(), who, now=NOW),
    ),
    Step.RECORD_ATTEMPT: (
        CLERK,
        lambda case, who: return_visit.record_attempt(case, asked.an_attempt(), who, now=NOW),
    ),
    Step.RECORD_SATISFIED: (
        CLERK,
        lambda case, who: return_visit.record_satisfied(case, a_good_answer(), who, now=NOW),
    ),
    Step.RECORD_UNREACHABLE: (
        CLERK,
        lambda case, who: return_visit.record_unreachable(case, asked.an_unreachable(), who, now=NOW),
    ),
    Step.RECORD_DISSATISFIED: (
        CLERK,
        lambda case, who: return_visit.record_dissatisfied(case, a_bad_answer(), who, now=NOW),
    ),
    Step.REOPEN: (INSPECTOR, lambda case, who: return_visit.reopen(case, asked.a_reopening(), who, now=NOW)),
    Step.ARCHIVE: (ARCHIVIST, lambda case, who: archiving.archive(case, (), who, **ARCHIVING)),
}


def a_limit_passes(case: Case, step: Step) -> None:
    """Let the timer take a step."""
    if step is Step.ARCHIVE:
        archiving.archive_if_due(case, (), salt=bytes(32), now=LATER)
    elif step is Step.RETURN_TO_WINDOW:
        return_to_window(case, now=LATER)
    elif step is Step.RESUME_WAIT:
        resume_wait(case, (), now=LATER)
    elif step is Step.REOPEN:
        return_visit.resume_incident(case, "仍未恢复", now=LATER)
    elif step is Step.CONFIRM_DANGER:
        time_out(case, now=LATER)
    else:
        wait = start_wait(case, CHINA)
        assert wait is not None
        triage.give_up(case, wait, followed=step is Step.RESUME_TRIAGE, now=LATER)


def a_fact_comes(case: Case | None, step: Step) -> None:
    """Let another service report what a step is taken for."""
    orders = {step: kind for kind, step in external_events.ORDER_STEPS.items()}
    if case is None:
        reporting.create_from_resolution(asked.a_certification(), ReportContext(NUMBER, GRID, LAMP), now=NOW)
    elif step is Step.RESOLUTION_ADOPTED:
        external_events.apply_resolution(case, an_adoption(case), now=NOW)
    elif step is Step.RESOLUTION_DECLINED:
        external_events.close_by_conference(case, a_decline(case), now=NOW)
    else:
        external_events.apply_order_event(case, a_fact(orders[step], case), now=NOW)


@pytest.mark.parametrize("row", LOOP, ids=name_row)
def test_the_table_says_who_takes_a_step(row: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    case = a_case_for(row)
    usual, move = COMMANDS.get(row.step, (DISPATCHER, None))

    def attempt(principal: Principal) -> None:
        if (row.kind, row.step) == (Trigger.TIMER, Step.WITHDRAW):
            triage.call_off(case, now=NOW)
        elif row.kind is Trigger.TIMER:
            a_limit_passes(case, row.step)
        elif row.kind is Trigger.FACT:
            a_fact_comes(None if row.source is None else case, row.step)
        else:
            assert move is not None
            move(case, principal)

    check_roles_count(monkeypatch, CASE, row, attempt, usual)


def talk_at_the_door(case: Case, who: Principal) -> object:
    """Record a dispute with violence, whose terms are then only a talk."""
    ids = {"command_id": case.case_id, "case_id": case.case_id}
    dispute = RecordDispute(
        **ids,
        grid=GRID.code,
        text="噪音",
        category=LAMP.code,
        terms="各让一步",
        violence=True,
        occurred_at=NOW,
    )
    context = ReportContext(
        NUMBER, GRID, replace(LAMP, kind=Kind.DISPUTE, traits=traits_of(LAMP.code, Kind.DISPUTE))
    )
    return record_dispute(dispute, who, context, now=NOW)


@pytest.mark.parametrize(
    "row", [row for row in (*SIDE, *PROCEDURES) if row.kind is Trigger.COMMAND], ids=name_row
)
def test_the_table_says_who_takes_a_step_beside_the_loop(row: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    usual, move = SIDE_COMMANDS[row.step]
    if row.step is Step.RECORD_MEDIATION_MEETING:
        is_talk = row.source is State.REPORTED
        usual, move = (WORKER, talk_at_the_door) if is_talk else (usual, meeting(violence=row.emits is None))
    if row.step is Step.CONCLUDE and a_case_for(row).procedure is Procedure.APPLICATION:
        move = asking(ConcludeCase, conclude, finding=Finding.APPROVED, text="每月50元")
    check_row_decides(monkeypatch, CASE, row, lambda who: move(a_case_for(row), who), usual)

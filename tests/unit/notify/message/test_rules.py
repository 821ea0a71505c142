from uuid import UUID

import pytest

from contracts.dispatch import events as dispatch
from contracts.intake import events as intake
from contracts.intake.events import CaseEvent
from contracts.vocabulary import Card, DeadlineReason, Evidence, MediaKind, Role
from services.notify.message.kinds import KINDS, Kind
from services.notify.message.message import build_notes
from services.notify.message.rules import RULES, NotifiedEvent, To, list_relations, list_required_relations
from services.notify.reference.relations import Relation
from services.notify.texts.templates import Template
from tests.unit.notify.builders import (
    ARCHIVIST,
    CASE_EVENTS,
    CLERK,
    CO_OFFICER,
    COLLEAGUE,
    CONFIDENTIAL,
    DISPATCHER,
    DISTRICT,
    OFFICER,
    OTHER_CLERK,
    REPORTER,
    SUPPORTER,
    WORKER,
    an_event,
    told,
    whom,
)

SAID_BY_THE_CASE = {
    dispatch.WorkOrderSigned: intake.CaseStarted,
    dispatch.WorkOrderCompleted: intake.CaseAnswered,
}
SAID_TO_NOBODY: set[type[NotifiedEvent]] = {dispatch.WorkOrderUrged, dispatch.WorkOrderSupervisionEnded}

EXPECTED: list[tuple[type[NotifiedEvent], set[tuple[UUID, str]]]] = [
    (intake.CaseReported, {(REPORTER, "case.reported")}),
    (intake.CaseReporterAsked, {(REPORTER, "case.asked")}),
    (intake.CaseReporterAnswered, {(DISPATCHER, "case.reporter_answered")}),
    (intake.CaseProceeded, {(REPORTER, "case.proceeded")}),
    (intake.CaseDepartmentAsked, {(REPORTER, "case.asked_by_department")}),
    (intake.CaseOutcomeAsked, {(REPORTER, "case.outcome_asked")}),
    (intake.CaseCancelled, {(REPORTER, "case.withdrawn"), (SUPPORTER, "case.supported_ended")}),
    (intake.CaseMerged, {(REPORTER, "case.merged"), (SUPPORTER, "case.supported_merged")}),
    (intake.CaseRefused, {(REPORTER, "case.refused"), (SUPPORTER, "case.supported_ended")}),
    (intake.CaseReminded, {(WORKER, "case.due_soon")}),
    (intake.CasePlaceCorrected, {(WORKER, "case.moved_to_grid")}),
    (intake.CaseMoved, {(each, "case.moved_with_building") for each in (WORKER, CLERK, OTHER_CLERK)}),
    (intake.CaseAbsenceNoted, {(OFFICER, "case.person_died")}),
    (intake.CaseTriageResumed, {(DISPATCHER, "case.back_in_triage")}),
    (intake.CaseTextAdded, {(OFFICER, "order.text_added")}),
    (
        intake.CaseRestored,
        {
            (REPORTER, "case.restored"),
            (DISPATCHER, "case.back_in_triage"),
            (SUPPORTER, "case.supported_reopened"),
        },
    ),
    (intake.CaseCategoryCorrected, {(REPORTER, "case.category_corrected")}),
    (dispatch.WorkOrderCorrected, {(OFFICER, "order.corrected")}),
    (intake.CaseSupported, set()),
    (intake.CaseFollowingChanged, set()),
    (intake.CaseUrged, {(OFFICER, "order.urged"), (DISPATCHER, "case.urged")}),
    (intake.CaseHandlingChanged, {(OFFICER, "order.handling_changed")}),
    (intake.CaseResultTimeRuled, set()),
    (intake.CasePictureChanged, set()),
    (intake.CaseHandedOver, {(COLLEAGUE, "case.handed_over")}),
    (intake.CaseConfidentialityChanged, {(DISPATCHER, "case.to_redact")}),
    (intake.CaseRedacted, set()),
    (intake.CaseSplit, set()),
    (intake.CaseDangerConfirmed, {(WORKER, "case.danger"), (OFFICER, "order.danger")}),
    (intake.CaseDangerStated, {(WORKER, "case.danger"), (DISPATCHER, "case.danger")}),
    (intake.CaseDangerEscalated, {(DISPATCHER, "case.danger_escalated")}),
    (intake.CaseCityDeadlineChanged, set()),
    (intake.CaseCityReminded, {(OFFICER, "case.city_overdue"), (DISPATCHER, "case.city_overdue")}),
    (intake.CaseRecordingUnheard, {(DISPATCHER, "case.still_unheard")}),
    (intake.CaseRecordingTranscribed, {(DISPATCHER, "case.danger")}),
    (intake.CaseDangerDismissed, {(WORKER, "case.no_danger"), (OFFICER, "case.no_danger")}),
    (intake.CaseSettled, {(REPORTER, "case.settled"), (ARCHIVIST, "case.to_archive")}),
    (intake.CaseReworked, {(REPORTER, "case.reworked")}),
    (intake.CaseClassified, {(REPORTER, "case.classified")}),
    (intake.CaseStarted, {(REPORTER, "case.started")}),
    (intake.CaseStopped, {(REPORTER, "case.stopped")}),
    (intake.CaseSuspended, {(REPORTER, "case.suspended")}),
    (intake.CaseResumed, {(REPORTER, "case.resumed")}),
    (
        intake.CaseAnswered,
        {(WORKER, "case.to_check"), (REPORTER, "case.answered"), (SUPPORTER, "case.supported_answered")},
    ),
    (
        intake.CaseChecked,
        {(CLERK, "case.to_visit"), (OTHER_CLERK, "case.to_visit"), (REPORTER, "case.checked")},
    ),
    (
        intake.CaseReopened,
        {
            (REPORTER, "case.reopened"),
            (WORKER, "case.reopened_in_grid"),
            (SUPPORTER, "case.supported_reopened"),
        },
    ),
    (intake.CaseEscalated, {(DISPATCHER, "case.to_conference"), (REPORTER, "case.escalated")}),
    (
        intake.CaseClosed,
        {
            (REPORTER, "case.closed"),
            (WORKER, "case.closed_in_grid"),
            (ARCHIVIST, "case.to_archive"),
            (SUPPORTER, "case.supported_closed"),
        },
    ),
    (intake.CaseArchived, {(REPORTER, "case.archived")}),
    (dispatch.WorkOrderOffered, {(OFFICER, "order.offered"), (CO_OFFICER, "order.part_offered")}),
    (dispatch.WorkOrderReturned, {(DISPATCHER, "order.returned")}),
    (dispatch.WorkOrderRecalled, {(OFFICER, "order.recalled")}),
    (
        dispatch.WorkOrderOfferedAgain,
        {(OFFICER, "order.offered_again"), (DISPATCHER, "order.not_signed")},
    ),
    (dispatch.WorkOrderExtensionAsked, {(DISPATCHER, "order.extension_asked")}),
    (dispatch.WorkOrderExtended, {(OFFICER, "order.extended"), (REPORTER, "case.extended")}),
    (dispatch.WorkOrderExtensionDenied, {(OFFICER, "order.extension_denied")}),
    (dispatch.WorkOrderSuspensionAsked, {(DISPATCHER, "order.suspension_asked")}),
    (dispatch.WorkOrderSuspended, {(OFFICER, "order.suspended")}),
    (dispatch.WorkOrderSuspensionDenied, {(OFFICER, "order.suspension_denied")}),
    (dispatch.WorkOrderResumed, {(OFFICER, "order.resumed")}),
    (dispatch.WorkOrderPartCompleted, {(OFFICER, "order.part_completed")}),
    (dispatch.WorkOrderPartExcused, {(CO_OFFICER, "order.part_excused")}),
    (dispatch.WorkOrderProgressReported, {(DISPATCHER, "case.progress_reported")}),
    (dispatch.WorkOrderSupervised, {(OFFICER, "order.supervised"), (CO_OFFICER, "order.supervised")}),
    (
        dispatch.WorkOrderSupervisionDue,
        {(OFFICER, "order.supervision_due_soon"), (CO_OFFICER, "order.supervision_due_soon")},
    ),
    (dispatch.WorkOrderAssigned, set()),
    (dispatch.WorkOrderPassedDown, set()),
    (dispatch.WorkOrderDrafted, {(OFFICER, "order.draft_waiting")}),
    (dispatch.WorkOrderDraftSentBack, set()),
    (dispatch.SupervisionChanged, {(DISPATCHER, "case.centre_supervised")}),
    (dispatch.WorkOrderCardShown, {(CO_OFFICER, "order.due_soon")}),
]


@pytest.mark.parametrize(("kind", "expected"), EXPECTED, ids=lambda each: getattr(each, "type", ""))
def test_an_event_tells_exactly_whom_it_concerns(
    kind: type[NotifiedEvent], expected: set[tuple[UUID, str]]
) -> None:
    assert whom(an_event(kind)) == expected


def test_the_dispatcher_is_asked_to_listen_to_a_spoken_report() -> None:
    voice = Evidence(media_id=UUID(int=1), sha256="ab" * 32, kind=MediaKind.SOUND)
    assert (DISPATCHER, "case.to_hear") in whom(an_event(intake.CaseReported, evidence=(voice,)))


@pytest.mark.parametrize(("wordless", "kind"), [(True, Kind.URGENT), (False, Kind.MANDATORY)])
def test_a_recording_wakes_the_dispatcher_only_if_no_words_could_be_checked(
    *, wordless: bool, kind: Kind
) -> None:
    voice = Evidence(media_id=UUID(int=1), sha256="ab" * 32, kind=MediaKind.SOUND)
    told = dict(whom(an_event(intake.CaseReported, evidence=(voice,), wordless=wordless)))
    assert KINDS[told[DISPATCHER]] is kind


def test_the_dispatcher_is_told_of_a_confidential_case_and_makes_its_return_visit() -> None:
    assert (DISPATCHER, "case.to_redact") in whom(an_event(intake.CaseReported, restriction=CONFIDENTIAL))
    checked = whom(an_event(intake.CaseChecked, restriction=CONFIDENTIAL))
    assert {who for who, template in checked if template == "case.to_visit"} == {DISPATCHER}


def test_every_line_of_the_table_is_expected_here() -> None:
    assert {kind for kind, _ in EXPECTED} == set(RULES)


def test_every_step_of_a_case_is_in_the_table() -> None:
    # That one has a handler of its own.
    assert set(CASE_EVENTS) == set(intake.ALL) - {intake.CasePartiesInformed}


def test_every_step_of_an_order_is_told_or_said_by_the_case_or_left_unsaid_on_purpose() -> None:
    of_orders = set(dispatch.ALL)
    assert of_orders & set(RULES) | set(SAID_BY_THE_CASE) | SAID_TO_NOBODY == of_orders
    assert set(SAID_BY_THE_CASE.values()) <= set(RULES)


def test_every_text_is_somebodys() -> None:
    assert {rule.template for rules in RULES.values() for rule in rules} == set(Template)


@pytest.mark.parametrize(
    ("waits_for", "yellow", "red"),
    [
        ("dispatcher", {(DISPATCHER, "case.due_soon")}, {(DISPATCHER, "case.overdue")}),
        (
            "reporter",
            {(REPORTER, "case.due_soon")},
            {(REPORTER, "case.overdue"), (DISPATCHER, "case.overdue_elsewhere")},
        ),
        (
            "grid_worker",
            {(WORKER, "case.due_soon")},
            {(WORKER, "case.overdue"), (DISPATCHER, "case.overdue_elsewhere")},
        ),
        (
            "clerk",
            {(CLERK, "case.due_soon"), (OTHER_CLERK, "case.due_soon")},
            {
                (CLERK, "case.overdue"),
                (OTHER_CLERK, "case.overdue"),
                (DISPATCHER, "case.overdue_elsewhere"),
            },
        ),
    ],
)
def test_a_reminder_goes_to_whoever_is_waited_for_and_a_red_one_to_the_dispatcher_too(
    waits_for: str, yellow: set[tuple[UUID, str]], red: set[tuple[UUID, str]]
) -> None:
    assert whom(an_event(intake.CaseReminded, waits_for=waits_for)) == yellow
    assert whom(an_event(intake.CaseReminded, waits_for=waits_for, card=Card.RED)) == red


def test_the_lead_and_the_centre_are_reminded_of_a_petitions_notice() -> None:
    reminder = an_event(intake.CaseReminded, waits_for="dispatcher", lead="CGJ")
    assert whom(reminder) == {(OFFICER, "case.notice_due"), (DISPATCHER, "case.notice_due")}


def test_a_red_card_of_a_department_goes_to_the_dispatcher_too() -> None:
    expected = {(CO_OFFICER, "order.overdue"), (DISPATCHER, "order.overdue_elsewhere")}
    assert whom(an_event(dispatch.WorkOrderCardShown, card=Card.RED)) == expected


def test_a_case_that_nobody_answered_for_is_told_so() -> None:
    event = an_event(intake.CaseCancelled, cause=intake.CancelCause.NO_ANSWER)
    assert whom(event) == {(REPORTER, "case.not_answered"), (SUPPORTER, "case.supported_ended")}


def test_a_report_without_a_category_goes_to_the_dispatchers_too() -> None:
    event = an_event(intake.CaseReported, category=None, kind=None, urgency=None)
    assert whom(event) == {(REPORTER, "case.reported"), (DISPATCHER, "case.to_classify")}


@pytest.mark.parametrize("kind", CASE_EVENTS, ids=lambda kind: kind.type)
def test_nobody_is_told_as_the_reporter_of_an_anonymous_case(kind: type[CaseEvent]) -> None:
    known, anonymous = whom(an_event(kind)), whom(an_event(kind, reporter_id=None))
    assert anonymous == {each for each in known if each[0] != REPORTER}


@pytest.mark.parametrize(
    ("kind", "heard"), [(intake.CaseClosed, "case.closed"), (intake.CaseAnswered, "case.to_check")]
)
def test_a_grid_worker_who_reported_hears_of_each_event_once(kind: type[CaseEvent], heard: str) -> None:
    said = told(an_event(kind, reporter_id=WORKER))
    assert [note.template.value for note in said if note.person == WORKER] == [heard]


def test_a_department_that_both_leads_and_assists_is_told_once() -> None:
    event = an_event(dispatch.WorkOrderOffered, co_handlers=("CGJ", "CGJ"))
    assert [(note.person, note.template.value) for note in told(event)] == [(OFFICER, "order.offered")]


def test_a_department_that_returned_an_order_is_told_that_another_has_it() -> None:
    onward = an_event(dispatch.WorkOrderOffered, department="GDS", co_handlers=(), returned_by="CGJ")
    assert whom(onward) == {(CO_OFFICER, "order.offered"), (OFFICER, "order.redirected")}
    back = an_event(dispatch.WorkOrderOffered, co_handlers=(), returned_by="CGJ")
    assert whom(back) == {(OFFICER, "order.offered")}


def test_a_grid_without_a_worker_keeps_nobody_else_uninformed() -> None:
    assert whom(an_event(intake.CaseAnswered, grid="c09-g09")) == {
        (REPORTER, "case.answered"),
        (SUPPORTER, "case.supported_answered"),
    }


@pytest.mark.parametrize("kind", list(RULES), ids=lambda kind: kind.type)
def test_what_a_batch_loads_is_all_that_telling_asks_for(kind: type[NotifiedEvent]) -> None:
    event = an_event(kind)
    asked = set()

    def people(relation: object) -> tuple[UUID, ...]:
        asked.add(relation)
        return ()

    list(build_notes(event, people))
    assert asked == set(list_required_relations(event))


def test_the_reporter_is_named_by_the_event_and_looked_up_nowhere() -> None:
    assert list_relations(To.REPORTER, an_event(intake.CaseClosed)) == ()


def test_an_event_of_a_case_has_no_department_to_tell() -> None:
    event = an_event(intake.CaseClosed)
    assert list_relations(To.LEAD, event) == list_relations(To.CO_HANDLERS, event) == ()


def test_the_people_of_other_places_are_never_told() -> None:
    strangers = {person for people in list(DISTRICT.values())[-3:] for person in people}
    everybody = {note.person for kind in RULES for note in told(an_event(kind))}
    assert not strangers & everybody


def test_a_suspected_danger_wakes_the_dispatcher_alone_and_the_reporter_is_told_whom_to_call() -> None:
    suspected = whom(an_event(intake.CaseReported, danger=True, suspected=True))
    assert suspected == {(DISPATCHER, "case.danger"), (REPORTER, "case.reported_danger")}
    assert whom(an_event(intake.CaseReported, danger=True)) == suspected | {(WORKER, "case.danger")}
    assert whom(an_event(intake.CaseReporterAnswered, danger=True)) == {(DISPATCHER, "case.danger")}


def test_a_danger_that_nobody_signs_wakes_the_dispatcher_and_the_department_again() -> None:
    unsigned = an_event(dispatch.WorkOrderOfferedAgain, danger=True)
    assert whom(unsigned) == {(OFFICER, "order.danger"), (DISPATCHER, "case.danger")}


@pytest.mark.parametrize("reason", [DeadlineReason.REWORK, DeadlineReason.REOPENING])
def test_a_danger_that_is_sent_back_wakes_the_dispatcher_and_the_department(reason) -> None:
    woken = {(OFFICER, "order.danger"), (DISPATCHER, "case.danger")}
    assert woken <= whom(an_event(dispatch.WorkOrderOffered, danger=True, reason=reason))
    assert not woken & whom(an_event(dispatch.WorkOrderOffered, reason=reason))
    assert not woken & whom(an_event(dispatch.WorkOrderOffered, danger=True))


def test_nobody_is_woken_twice_or_told_of_a_false_alarm_that_never_reached_them() -> None:
    assert whom(an_event(intake.CaseDangerConfirmed, alerted=True)) == set()
    assert whom(an_event(intake.CaseDangerDismissed, alerted=False)) == set()


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"state": "answered"}, {(WORKER, "case.text_added")}),
        ({"state": "answered", "restriction": CONFIDENTIAL}, {(DISPATCHER, "case.text_added")}),
        ({"state": "in_progress", "restriction": CONFIDENTIAL}, {(DISPATCHER, "case.text_added")}),
        ({"state": "merged"}, {(DISPATCHER, "case.text_added")}),
        ({"state": "closed", "suspected": True}, {(DISPATCHER, "case.danger")}),
    ],
)
def test_added_words_reach_whoever_acts_next(
    changes: dict[str, object], expected: set[tuple[UUID, str]]
) -> None:
    assert whom(an_event(intake.CaseTextAdded, **changes)) == expected


def test_an_answer_goes_to_those_at_work_unless_the_case_is_confidential() -> None:
    at_work = {"lead": "CGJ", "co_handlers": ("GDS",)}
    assert whom(an_event(intake.CaseReporterAnswered, **at_work)) == {
        (OFFICER, "order.question_answered"),
        (CO_OFFICER, "order.question_answered"),
    }
    confidential = an_event(intake.CaseReporterAnswered, **at_work, restriction=CONFIDENTIAL)
    assert whom(confidential) == {(DISPATCHER, "case.answer_to_relay")}


def test_a_dispatcher_relays_a_question_to_a_caller() -> None:
    assert (DISPATCHER, "case.question_to_relay") in whom(an_event(intake.CaseDepartmentAsked, relayed=True))


def test_a_communitys_own_order_is_told_to_the_staff_of_that_community() -> None:
    assert set(list_relations(To.LEAD, an_event(dispatch.WorkOrderOffered, department="COM"))) == {
        Relation(Role.CLERK, "c01"),
        Relation(Role.COMMITTEE, "c01"),
        Relation(Role.DEPARTMENT, "COM"),
    }


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"first_today": False}, set()),
        ({"lead": None, "waits_for": "grid_worker"}, {(WORKER, "case.urged"), (DISPATCHER, "case.urged")}),
        ({"lead": None, "waits_for": "dispatcher"}, {(DISPATCHER, "case.urged")}),
    ],
)
def test_the_first_urging_of_a_day_goes_to_whoever_is_late(changes, expected) -> None:
    assert whom(an_event(intake.CaseUrged, **changes)) == expected


@pytest.mark.parametrize("first_today", [True, False])
def test_a_dispatchers_urging_always_reaches_the_departments_and_nobody_else(*, first_today: bool) -> None:
    urged = an_event(intake.CaseUrged, role="dispatcher", first_today=first_today, co_handlers=("GDS",))
    assert whom(urged) == {(OFFICER, "order.urged_by_centre"), (CO_OFFICER, "order.urged_by_centre")}


@pytest.mark.parametrize("first_today", [True, False])
def test_an_inspectors_urging_always_reaches_whoever_is_overdue(*, first_today: bool) -> None:
    def told(**waiting: str | None) -> object:
        return whom(an_event(intake.CaseUrged, role="inspector", first_today=first_today, **waiting))

    centre = (DISPATCHER, "case.urged_by_inspector")
    assert told(lead=None, waits_for="dispatcher") == {centre}
    assert told(lead=None, waits_for="grid_worker") == {centre, (WORKER, "case.urged_by_inspector")}
    assert told() == {centre, (OFFICER, "order.urged_by_inspector")}


def test_a_village_hears_of_its_order_and_a_draft_reaches_who_must_act_on_it() -> None:
    village = an_event(dispatch.WorkOrderAssigned).community
    assert (CLERK, "order.passed_down") in whom(an_event(dispatch.WorkOrderPassedDown, passed_to=village))
    assert (CLERK, "order.taken_back") in whom(an_event(dispatch.WorkOrderPassedDown, taken_from=village))
    assert (CLERK, "order.taken_back") in whom(an_event(dispatch.WorkOrderRecalled, passed_to=village))
    assert (CLERK, "order.draft_sent_back") in whom(
        an_event(dispatch.WorkOrderDraftSentBack, passed_to=village)
    )
    to_author = an_event(dispatch.WorkOrderDraftSentBack, passed_to=village, to=OFFICER)
    assert whom(to_author) == {(OFFICER, "order.draft_sent_back")}
    drafted = an_event(dispatch.WorkOrderDrafted, approvers=(CO_OFFICER,))
    assert whom(drafted) == {(CO_OFFICER, "order.draft_waiting")}


def test_an_assignment_reaches_the_colleague_and_a_progress_report_the_supervisor() -> None:
    assert whom(an_event(dispatch.WorkOrderAssigned, to=OFFICER)) == {(OFFICER, "order.assigned")}
    reported = an_event(dispatch.WorkOrderProgressReported, urged=False, supervisor=CO_OFFICER)
    assert whom(reported) == {(CO_OFFICER, "case.progress_reported")}


def test_a_passed_supervision_date_reaches_the_departments_and_the_supervisor() -> None:
    assert whom(an_event(dispatch.WorkOrderSupervisionDue, passed=True)) == {
        (OFFICER, "order.supervision_overdue"),
        (CO_OFFICER, "order.supervision_overdue"),
        (DISPATCHER, "case.supervision_overdue"),
    }
    returned = an_event(dispatch.WorkOrderSupervisionDue, passed=True, at_centre=True, co_handlers=())
    assert whom(returned) == {(DISPATCHER, "case.supervision_overdue")}


@pytest.mark.parametrize(
    ("cause", "told"),
    [
        (intake.ReadersChange.WORDS_HELD, {"case.to_release"}),
        (intake.ReadersChange.WORDS_RELEASED, {"order.text_added"}),
        (intake.ReadersChange.AUDIENCE, set()),
    ],
)
def test_held_words_are_told_to_the_dispatcher_and_released_ones_to_the_lead(cause, told):
    event = an_event(intake.CaseConfidentialityChanged, cause=cause, lead="CGJ")
    assert {template for _, template in whom(event)} == told

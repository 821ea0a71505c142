"""The table of notification rules: for each event, the recipients and the template. Pure."""

from collections.abc import Callable, Iterator
from enum import StrEnum
from typing import NamedTuple

from chassis.principal import COMMUNITY_WORK
from contracts.dispatch import events as dispatch
from contracts.dispatch.events import SupervisionChange, SupervisionChanged, WorkOrderEvent
from contracts.intake import events as intake
from contracts.intake.events import CaseEvent
from contracts.vocabulary import Card, DeadlineReason, MediaKind, Role
from services.notify.reference.relations import Relation
from services.notify.texts.templates import Template

NotifiedEvent = CaseEvent | WorkOrderEvent | SupervisionChanged
CARDS = (intake.CaseReminded, dispatch.WorkOrderCardShown)
DANGER_ANSWERS = (intake.CaseDangerConfirmed, intake.CaseDangerDismissed)
WITH_LEAD = (
    *DANGER_ANSWERS,
    intake.CaseReporterAnswered,
    intake.CaseTextAdded,
    intake.CaseConfidentialityChanged,
    intake.CaseUrged,
    intake.CaseReminded,
    intake.CaseCityReminded,
    intake.CaseAbsenceNoted,
    intake.CaseHandlingChanged,
)
WITH_CO_HANDLERS = (
    dispatch.WorkOrderOffered,
    dispatch.WorkOrderSupervised,
    dispatch.WorkOrderSupervisionDue,
    intake.CaseReporterAnswered,
    intake.CaseUrged,
    intake.CaseCityReminded,
)
PARTIES = (
    dispatch.WorkOrderCardShown,
    dispatch.WorkOrderPartExcused,
    dispatch.WorkOrderAssigned,
    dispatch.WorkOrderDrafted,
)


class To(StrEnum):
    """The recipient of a rule, identified by their relation to the case."""

    REPORTER = "reporter"
    GRID_WORKER = "grid_worker"  # of the case's grid
    CLERK = "clerk"  # of the case's community
    DISPATCHER = "dispatcher"
    ARCHIVIST = "archivist"
    INSPECTOR = "inspector"
    NEXT = "next"  # those who check the result or make the return visit
    LEAD = "lead"  # the officers of the lead department 主办
    CO_HANDLERS = "co_handlers"  # the officers of the co-handling departments 协办
    PARTY = "party"  # the officers of the department that a warning card or a part of the order concerns
    PASSED_TO = "passed_to"  # the staff of the community that works for the leading street
    TAKEN_FROM = "taken_from"  # those of the community that did so before
    RETURNED_BY = "returned_by"  # the officers of the department that returned the previous order
    WAITED_FOR = "waited_for"  # those who have to act next
    COLLEAGUE = "colleague"  # whom a case, an order or a draft is given to
    SUPERVISOR = "supervisor"  # who has put the case under supervision
    ON_DUTY = "on_duty"  # a level of the duty list
    SUPPORTERS = "supporters"  # 附议人: those who joined it, or whose own reports were merged into it


class Rule(NamedTuple):
    """A notification rule: a recipient, a template, and an optional condition on the event."""

    to: To
    template: Template
    only_if: Callable[[NotifiedEvent], bool] | None = None


def _awaits_category(event: NotifiedEvent) -> bool:
    if not isinstance(event, intake.CaseReported) or event.in_flood or event.joins_incident:
        return False
    return event.category is None or event.by_guest


def _is_new_danger(event: NotifiedEvent) -> bool:
    return _is_news(event) and _is_danger(event)


def _is_news(event: NotifiedEvent) -> bool:
    """Return whether an event is a new report that its recipients have not heard of yet.

    That excludes a report in a flood of dangers, and a rescue case for a danger that is already known.
    """
    return isinstance(event, intake.CaseReported) and not (event.in_flood or event.rescue)


def _is_affirmed(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseDangerStated) and event.in_danger


def _is_called_off(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseDangerDismissed) and event.called_off is True


def _is_answered_in_writing(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseEvent) and event.written is True


def _needs_check(event: NotifiedEvent) -> bool:
    """Return whether somebody has to check a case's result; a written answer needs no check."""
    return not _is_answered_in_writing(event)


def _is_danger(event: NotifiedEvent) -> bool:
    return isinstance(event, CaseEvent | dispatch.WorkOrderOfferedAgain) and event.danger


def _is_danger_sent_back(event: NotifiedEvent) -> bool:
    is_again = getattr(event, "reason", None) in (DeadlineReason.REWORK, DeadlineReason.REOPENING)
    return isinstance(event, dispatch.WorkOrderOffered) and event.danger and is_again


def _is_confidential(event: NotifiedEvent) -> bool:
    return event.restriction.confidential


def _is_not_confidential(event: NotifiedEvent) -> bool:
    return not _is_confidential(event)


def _needs_redaction(event: NotifiedEvent) -> bool:
    """Return whether a confidential case needs a redaction and is not awaiting triage anyway."""
    is_marked = _is_confidential(event) and not getattr(event, "cause", None)
    return is_marked and getattr(event, "category", None) is not None


def _has_cause(cause: intake.ReadersChange) -> Callable[[NotifiedEvent], bool]:
    return lambda event: isinstance(event, intake.CaseConfidentialityChanged) and event.cause is cause


def _is_spoken(event: NotifiedEvent) -> bool:
    return _is_news(event) and any(each.kind is MediaKind.SOUND for each in getattr(event, "evidence", ()))


def _is_only_spoken(event: NotifiedEvent) -> bool:
    return _is_spoken(event) and getattr(event, "wordless", False)


def _waits_for_triage(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseReporterAnswered) and event.lead is None


def _is_relayed(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseDepartmentAsked) and event.relayed


def _is_danger_in_force(event: NotifiedEvent) -> bool:
    """Return whether a report's danger applies at once, without a dispatcher's confirmation."""
    return isinstance(event, intake.CaseReported) and event.danger and not (event.suspected or event.rescue)


def _was_alerted(event: NotifiedEvent) -> bool:
    """Return whether the grid worker and the lead had already been warned of the danger."""
    return isinstance(event, DANGER_ANSWERS) and event.alerted


def _was_not_alerted(event: NotifiedEvent) -> bool:
    return not _was_alerted(event)


def _is_withdrawal(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseCancelled) and event.cause is intake.CancelCause.WITHDRAWN


def _is_cancelled_for_no_answer(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseCancelled) and event.cause is intake.CancelCause.NO_ANSWER


def _is_discontinued(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseCancelled) and event.cause in intake.DISCONTINUATIONS


def _needs_redirect(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderReturned) and not event.passed_on


def _stops_work(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderRecalled) and not event.continues_under


def _follows_anothers_return(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderOffered) and event.returned_by not in (None, event.department)


def _moves_to_another_grid(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CasePlaceCorrected) and event.from_grid is not None


def _gives_danger_a_grid(event: NotifiedEvent) -> bool:
    """Return whether correcting a danger's place has moved it to another grid, whose worker must be told.

    A place that is still unconfirmed does not count, because it raises an alarm of its own.
    """
    is_confirmed = isinstance(event, CaseEvent) and not event.place_unconfirmed
    return is_confirmed and _moves_to_another_grid(event) and _is_danger(event)


def _adds_a_danger(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseTextAdded | intake.CaseRecordingTranscribed) and event.suspected


def _make_added_text_condition(*states: str) -> Callable[[NotifiedEvent], bool]:
    """Return the condition that text was added to an ordinary case in one of these states."""
    return lambda event: (
        isinstance(event, intake.CaseTextAdded) and event.state in states and not _is_confidential(event)
    )


def _is_added_in_confidence(event: NotifiedEvent) -> bool:
    """Return whether only dispatchers can read the added text, and the case is not already at their desk."""
    return isinstance(event, intake.CaseTextAdded) and _is_confidential(event) and event.state != "reported"


def _is_first_urging(event: NotifiedEvent) -> bool:
    """Return whether this is the case's first urging of the day, and not by a dispatcher or an inspector.

    Later urgings do not match, so that forty neighbours do not cause forty messages.
    """
    return (
        isinstance(event, intake.CaseUrged)
        and event.first_today
        and event.role not in (Role.DISPATCHER, Role.INSPECTOR)
    )


def _is_urging_of_centre(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseUrged) and event.role == Role.DISPATCHER


def _inspector_urges(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseUrged) and event.role == Role.INSPECTOR


def _inspector_urges_grid_worker(event: NotifiedEvent) -> bool:
    return _inspector_urges(event) and getattr(event, "waits_for", "") == To.GRID_WORKER


def _answers_urging(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderProgressReported) and event.urged


def _urges_grid_worker(event: NotifiedEvent) -> bool:
    return (
        isinstance(event, intake.CaseUrged) and _is_first_urging(event) and event.waits_for == To.GRID_WORKER
    )


def _is_about_notice(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseReminded) and event.lead is not None


def _is_yellow_card(event: NotifiedEvent) -> bool:
    return isinstance(event, CARDS) and event.card is Card.YELLOW


def _build_city_rules(template: Template, *, passed: bool) -> tuple[Rule, ...]:
    """Return the rules for one reminder of the city's deadline, which goes to whoever holds the case."""

    def applies(event: NotifiedEvent) -> bool:
        return isinstance(event, intake.CaseCityReminded) and event.passed is passed

    holders = (To.LEAD, To.CO_HANDLERS, To.WAITED_FOR)
    return tuple(Rule(to, template, applies) for to in (*holders, *([To.DISPATCHER] if passed else [])))


def _is_date_near(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderSupervisionDue) and not event.passed


def _has_date_passed(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderSupervisionDue) and event.passed


def _has_lead_missed_date(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderSupervisionDue) and event.passed and not event.at_centre


def _has_centre_missed_date(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderSupervisionDue) and event.passed and event.at_centre


def _is_change(change: SupervisionChange) -> Callable[[NotifiedEvent], bool]:
    return lambda event: isinstance(event, SupervisionChanged) and event.change is change


def _is_submitted(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseReported) and bool(event.submitter_id)


def _has_news(news: str) -> Callable[[NotifiedEvent], bool]:
    return lambda event: isinstance(event, intake.CaseProceeded) and event.news == news


def _is_red_card(event: NotifiedEvent) -> bool:
    return isinstance(event, CARDS) and event.card is Card.RED


def _is_red_card_for_other_role(event: NotifiedEvent) -> bool:
    """Return whether a red card is for someone other than the dispatcher, who is notified anyway."""
    return _is_red_card(event) and getattr(event, "waits_for", "") != Role.DISPATCHER


def _has_moved_with(cause: intake.MovedWith) -> Callable[[NotifiedEvent], bool]:
    return lambda event: isinstance(event, intake.CaseMoved) and event.moved_with is cause


def _is_released(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderAssigned) and event.released is True


def _has_no_approvers(event: NotifiedEvent) -> bool:
    return isinstance(event, dispatch.WorkOrderDrafted) and not event.approvers


def _is_for_community(event: NotifiedEvent) -> bool:
    """Return whether a draft was sent back to a whole community; such an event names no single author."""
    return isinstance(event, dispatch.WorkOrderDraftSentBack) and event.to is None


def _is_leads_red_card(event: NotifiedEvent) -> bool:
    """Return whether a red card for lateness is shown to an order's lead, rather than to a co-handler."""
    return (
        isinstance(event, dispatch.WorkOrderCardShown)
        and event.party == event.department
        and _is_red_card(event)
    )


def _build_absence_rules(news: intake.AbsenceNews, template: Template) -> tuple[Rule, ...]:
    """Return the rules for one kind of news about a person: intake says who may be told."""

    def when(is_told: Callable[[intake.CaseAbsenceNoted], bool]) -> Callable[[NotifiedEvent], bool]:
        return lambda event: (
            isinstance(event, intake.CaseAbsenceNoted) and event.news is news and is_told(event)
        )

    return (
        Rule(To.LEAD, template, when(lambda event: event.lead is not None)),
        Rule(To.CLERK, template, when(lambda event: event.for_window)),
        Rule(To.DISPATCHER, template, when(lambda event: event.lead is None)),
    )


def _is_repeated_alarm(event: NotifiedEvent) -> bool:
    return isinstance(event, intake.CaseAbsenceNoted) and event.news is intake.AbsenceNews.ALARM_REPEATED


def _build_alarm_rules(news: intake.AbsenceNews, template: Template) -> tuple[Rule, ...]:
    """Return the rules for news about a watch's alarm, which the centre hears as well as the rescuer."""
    return tuple(
        Rule(to, template, lambda event: isinstance(event, intake.CaseAbsenceNoted) and event.news is news)
        for to in (To.LEAD, To.DISPATCHER)
    )


RULES: dict[type[NotifiedEvent], tuple[Rule, ...]] = {
    intake.CaseReported: (
        Rule(To.REPORTER, Template.REPORTED_DANGER, _is_danger),
        Rule(To.REPORTER, Template.REPORTED),
        Rule(To.DISPATCHER, Template.DANGER, _is_new_danger),
        Rule(To.GRID_WORKER, Template.DANGER, _is_danger_in_force),
        Rule(To.DISPATCHER, Template.TO_HEAR_NOW, _is_only_spoken),
        Rule(To.DISPATCHER, Template.TO_HEAR, _is_spoken),
        Rule(To.DISPATCHER, Template.TO_CLASSIFY, _awaits_category),
        Rule(To.CLERK, Template.PAPERS_TO_CHECK, _is_submitted),
        Rule(To.DISPATCHER, Template.TO_REDACT, _needs_redaction),
        Rule(To.INSPECTOR, Template.COMPLAINT, lambda event: event.restriction.is_complaint),
    ),
    intake.CaseReporterAsked: (Rule(To.REPORTER, Template.ASKED),),
    intake.CaseReporterAnswered: (
        Rule(To.DISPATCHER, Template.DANGER, _is_danger),
        Rule(To.DISPATCHER, Template.REPORTER_ANSWERED, _waits_for_triage),
        Rule(To.DISPATCHER, Template.ANSWER_TO_RELAY, _is_confidential),
        Rule(To.LEAD, Template.QUESTION_ANSWERED, _is_not_confidential),
        Rule(To.CO_HANDLERS, Template.QUESTION_ANSWERED, _is_not_confidential),
    ),
    intake.CaseDepartmentAsked: (
        Rule(To.DISPATCHER, Template.QUESTION_TO_RELAY, _is_relayed),
        Rule(To.REPORTER, Template.ASKED_BY_DEPARTMENT),
    ),
    intake.CaseProceeded: (
        Rule(To.REPORTER, Template.PAPERS_MISSING, _has_news(intake.PAPERS_MISSING)),
        Rule(To.CLERK, Template.PAPERS_TO_CHECK, _has_news(intake.PAPERS_SENT)),
        Rule(To.REPORTER, Template.ANSWERED, _has_news(intake.CONCLUSION_CORRECTED)),
        Rule(To.REPORTER, Template.PROCEEDED),
    ),
    intake.CaseTriageResumed: (Rule(To.DISPATCHER, Template.BACK_IN_TRIAGE),),
    intake.CaseTextAdded: (
        Rule(To.DISPATCHER, Template.DANGER, _adds_a_danger),
        Rule(To.DISPATCHER, Template.TEXT_ADDED, _is_added_in_confidence),
        Rule(
            To.LEAD,
            Template.ORDER_TEXT_ADDED,
            _make_added_text_condition("classified", "in_progress", "suspended"),
        ),
        Rule(To.NEXT, Template.TEXT_ADDED, _make_added_text_condition("answered")),
        Rule(
            To.DISPATCHER,
            Template.TEXT_ADDED,
            _make_added_text_condition(
                "awaiting_reporter", "checked", "awaiting_conference", "closed", "merged", "refused"
            ),
        ),
    ),
    intake.CaseRestored: (
        Rule(To.REPORTER, Template.RESTORED),
        Rule(To.DISPATCHER, Template.DANGER, _is_danger),
        Rule(To.DISPATCHER, Template.BACK_IN_TRIAGE),
        Rule(To.SUPPORTERS, Template.SUPPORTED_REOPENED),
    ),
    intake.CaseCategoryCorrected: (
        Rule(To.LEAD, Template.DANGER_ORDER, _is_danger),
        Rule(To.REPORTER, Template.CATEGORY_CORRECTED),
    ),
    intake.CaseDangerConfirmed: (
        Rule(To.GRID_WORKER, Template.DANGER, _was_not_alerted),
        Rule(To.LEAD, Template.DANGER_ORDER, _was_not_alerted),
    ),
    intake.CaseDangerDismissed: (
        Rule(To.GRID_WORKER, Template.NO_DANGER, _was_alerted),
        Rule(To.LEAD, Template.RESCUE_CALLED_OFF, _is_called_off),
        Rule(To.LEAD, Template.NO_DANGER, _was_alerted),
    ),
    intake.CaseDangerStated: (
        Rule(To.DISPATCHER, Template.DANGER, _is_affirmed),
        Rule(To.GRID_WORKER, Template.DANGER, _is_affirmed),
    ),
    intake.CaseDangerEscalated: (Rule(To.ON_DUTY, Template.DANGER_ESCALATED),),
    intake.CaseRecordingUnheard: (Rule(To.DISPATCHER, Template.STILL_UNHEARD),),
    intake.CaseRecordingTranscribed: (Rule(To.DISPATCHER, Template.DANGER, _adds_a_danger),),
    intake.CaseCancelled: (
        Rule(To.REPORTER, Template.WITHDRAWN, _is_withdrawal),
        Rule(To.REPORTER, Template.NOT_ANSWERED, _is_cancelled_for_no_answer),
        Rule(To.REPORTER, Template.ANSWERED, _is_discontinued),
        Rule(To.SUPPORTERS, Template.SUPPORTED_ENDED),
    ),
    intake.CaseMerged: (Rule(To.REPORTER, Template.MERGED), Rule(To.SUPPORTERS, Template.SUPPORTED_MERGED)),
    intake.CaseRefused: (
        Rule(To.REPORTER, Template.REFUSED),
        Rule(To.SUPPORTERS, Template.SUPPORTED_ENDED),
    ),
    intake.CaseReminded: (
        Rule(To.LEAD, Template.NOTICE_DUE, _is_about_notice),
        Rule(To.DISPATCHER, Template.NOTICE_DUE, _is_about_notice),
        Rule(To.WAITED_FOR, Template.DUE_SOON, _is_yellow_card),
        Rule(To.WAITED_FOR, Template.OVERDUE, _is_red_card),
        Rule(To.DISPATCHER, Template.OVERDUE_ELSEWHERE, _is_red_card_for_other_role),
    ),
    intake.CaseCityDeadlineChanged: (),
    intake.CaseCityReminded: (
        *_build_city_rules(Template.CITY_DUE_SOON, passed=False),
        *_build_city_rules(Template.CITY_OVERDUE, passed=True),
    ),
    intake.CasePlaceCorrected: (
        Rule(To.GRID_WORKER, Template.DANGER, _gives_danger_a_grid),
        Rule(To.GRID_WORKER, Template.MOVED_TO_GRID, _moves_to_another_grid),
    ),
    intake.CaseMoved: (
        Rule(To.GRID_WORKER, Template.DANGER, _is_danger),
        Rule(To.CLERK, Template.DANGER, _is_danger),
        Rule(To.GRID_WORKER, Template.MOVED_WITH_BUILDING, _has_moved_with(intake.MovedWith.BUILDING)),
        Rule(To.CLERK, Template.MOVED_WITH_BUILDING, _has_moved_with(intake.MovedWith.BUILDING)),
        Rule(To.CLERK, Template.MOVED_WITH_APPLICANT, _has_moved_with(intake.MovedWith.APPLICANT)),
    ),
    intake.CaseAbsenceNoted: (
        *_build_absence_rules(intake.AbsenceNews.DIED, Template.PERSON_DIED),
        *_build_absence_rules(intake.AbsenceNews.LEFT, Template.PERSON_LEFT),
        *_build_absence_rules(intake.AbsenceNews.RETURNED, Template.PERSON_RETURNED),
        *_build_absence_rules(intake.AbsenceNews.MEDIATOR_LEFT, Template.MEDIATOR_LEFT),
        *_build_alarm_rules(intake.AbsenceNews.ALARM_ANSWERED, Template.ALARM_ANSWERED),
        *_build_alarm_rules(intake.AbsenceNews.ALARM_STANDS, Template.ALARM_STANDS),
        Rule(To.LEAD, Template.DANGER_ORDER, _is_repeated_alarm),
        Rule(To.DISPATCHER, Template.DANGER, _is_repeated_alarm),
        Rule(To.GRID_WORKER, Template.DANGER, _is_repeated_alarm),
    ),
    intake.CaseSupported: (),
    intake.CaseFollowingChanged: (),
    intake.CaseResultTimeRuled: (),
    intake.CasePictureChanged: (),
    intake.CaseUrged: (
        Rule(To.LEAD, Template.ORDER_URGED_BY_CENTRE, _is_urging_of_centre),
        Rule(To.CO_HANDLERS, Template.ORDER_URGED_BY_CENTRE, _is_urging_of_centre),
        Rule(To.LEAD, Template.ORDER_URGED, _is_first_urging),
        Rule(To.CO_HANDLERS, Template.ORDER_URGED, _is_first_urging),
        Rule(To.GRID_WORKER, Template.URGED, _urges_grid_worker),
        Rule(To.DISPATCHER, Template.URGED, _is_first_urging),
        Rule(To.LEAD, Template.ORDER_URGED_BY_INSPECTOR, _inspector_urges),
        Rule(To.CO_HANDLERS, Template.ORDER_URGED_BY_INSPECTOR, _inspector_urges),
        Rule(To.GRID_WORKER, Template.URGED_BY_INSPECTOR, _inspector_urges_grid_worker),
        Rule(To.DISPATCHER, Template.URGED_BY_INSPECTOR, _inspector_urges),
    ),
    intake.CaseConfidentialityChanged: (
        Rule(To.DISPATCHER, Template.TO_REDACT, _needs_redaction),
        Rule(To.DISPATCHER, Template.TO_RELEASE, _has_cause(intake.ReadersChange.WORDS_HELD)),
        Rule(To.LEAD, Template.ORDER_TEXT_ADDED, _has_cause(intake.ReadersChange.WORDS_RELEASED)),
    ),
    intake.CaseRedacted: (),
    intake.CaseHandedOver: (Rule(To.COLLEAGUE, Template.HANDED_OVER),),
    intake.CaseSplit: (),
    intake.CaseSettled: (Rule(To.REPORTER, Template.SETTLED), Rule(To.ARCHIVIST, Template.TO_ARCHIVE)),
    intake.CaseClassified: (
        Rule(To.REPORTER, Template.CLASSIFIED),
        Rule(To.LEAD, Template.DANGER_ORDER, _is_danger),
    ),
    intake.CaseStarted: (Rule(To.REPORTER, Template.STARTED),),
    intake.CaseStopped: (Rule(To.REPORTER, Template.STOPPED),),
    intake.CaseSuspended: (Rule(To.REPORTER, Template.SUSPENDED),),
    intake.CaseResumed: (Rule(To.REPORTER, Template.RESUMED),),
    intake.CaseAnswered: (
        Rule(To.NEXT, Template.TO_CHECK, _needs_check),
        Rule(To.REPORTER, Template.ANSWERED, _needs_check),
        Rule(To.NEXT, Template.TO_VISIT, _is_answered_in_writing),
        Rule(To.REPORTER, Template.ANSWERED_IN_WRITING, _is_answered_in_writing),
        Rule(To.SUPPORTERS, Template.SUPPORTED_ANSWERED),
    ),
    intake.CaseHandlingChanged: (Rule(To.LEAD, Template.HANDLING_CHANGED),),
    intake.CaseChecked: (
        Rule(To.NEXT, Template.TO_VISIT),
        Rule(To.REPORTER, Template.CHECKED),
    ),
    intake.CaseReworked: (Rule(To.REPORTER, Template.REWORKED),),
    intake.CaseOutcomeAsked: (Rule(To.REPORTER, Template.OUTCOME_ASKED),),
    intake.CaseReopened: (
        Rule(To.REPORTER, Template.REOPENED),
        Rule(To.SUPPORTERS, Template.SUPPORTED_REOPENED),
        Rule(To.GRID_WORKER, Template.REOPENED_IN_GRID),
    ),
    intake.CaseEscalated: (
        Rule(To.DISPATCHER, Template.TO_CONFERENCE),
        Rule(To.REPORTER, Template.ESCALATED),
    ),
    intake.CaseClosed: (
        Rule(To.REPORTER, Template.CLOSED),
        Rule(To.SUPPORTERS, Template.SUPPORTED_CLOSED),
        Rule(To.GRID_WORKER, Template.CLOSED_IN_GRID),
        Rule(To.ARCHIVIST, Template.TO_ARCHIVE),
    ),
    intake.CaseArchived: (Rule(To.REPORTER, Template.ARCHIVED),),
    dispatch.WorkOrderOffered: (
        Rule(To.LEAD, Template.DANGER_ORDER, _is_danger_sent_back),
        Rule(To.DISPATCHER, Template.DANGER, _is_danger_sent_back),
        Rule(To.LEAD, Template.ORDER_OFFERED),
        Rule(To.CO_HANDLERS, Template.PART_OFFERED),
        Rule(To.RETURNED_BY, Template.ORDER_REDIRECTED, _follows_anothers_return),
    ),
    dispatch.WorkOrderOfferedAgain: (
        Rule(To.LEAD, Template.DANGER_ORDER, _is_danger),
        Rule(To.LEAD, Template.ORDER_OFFERED_AGAIN),
        Rule(To.DISPATCHER, Template.DANGER, _is_danger),
        Rule(To.DISPATCHER, Template.ORDER_NOT_SIGNED),
    ),
    dispatch.WorkOrderReturned: (
        Rule(To.DISPATCHER, Template.ORDER_RETURNED, _needs_redirect),
        Rule(To.PASSED_TO, Template.ORDER_TAKEN_BACK),
    ),
    dispatch.WorkOrderRecalled: (
        Rule(To.LEAD, Template.ORDER_RECALLED, _stops_work),
        Rule(To.PASSED_TO, Template.ORDER_TAKEN_BACK),
    ),
    dispatch.WorkOrderExtensionAsked: (Rule(To.DISPATCHER, Template.EXTENSION_ASKED),),
    dispatch.WorkOrderExtended: (
        Rule(To.LEAD, Template.ORDER_EXTENDED),
        Rule(To.REPORTER, Template.EXTENDED),
    ),
    dispatch.WorkOrderCorrected: (Rule(To.LEAD, Template.ORDER_CORRECTED),),
    dispatch.WorkOrderExtensionDenied: (Rule(To.LEAD, Template.EXTENSION_DENIED),),
    dispatch.WorkOrderSuspensionAsked: (Rule(To.DISPATCHER, Template.SUSPENSION_ASKED),),
    dispatch.WorkOrderSuspended: (Rule(To.LEAD, Template.ORDER_SUSPENDED),),
    dispatch.WorkOrderSuspensionDenied: (Rule(To.LEAD, Template.SUSPENSION_DENIED),),
    dispatch.WorkOrderResumed: (Rule(To.LEAD, Template.ORDER_RESUMED),),
    dispatch.WorkOrderPartCompleted: (Rule(To.LEAD, Template.PART_COMPLETED),),
    dispatch.WorkOrderPartExcused: (Rule(To.PARTY, Template.PART_EXCUSED),),
    dispatch.WorkOrderProgressReported: (
        Rule(To.SUPERVISOR, Template.PROGRESS_REPORTED),
        Rule(To.DISPATCHER, Template.PROGRESS_REPORTED, _answers_urging),
    ),
    dispatch.WorkOrderSupervised: (
        Rule(To.LEAD, Template.ORDER_SUPERVISED),
        Rule(To.CO_HANDLERS, Template.ORDER_SUPERVISED),
    ),
    dispatch.WorkOrderSupervisionDue: (
        Rule(To.LEAD, Template.SUPERVISION_DUE_SOON, _is_date_near),
        Rule(To.CO_HANDLERS, Template.SUPERVISION_DUE_SOON, _is_date_near),
        Rule(To.LEAD, Template.SUPERVISION_OVERDUE, _has_lead_missed_date),
        Rule(To.CO_HANDLERS, Template.SUPERVISION_OVERDUE, _has_date_passed),
        Rule(To.SUPERVISOR, Template.SUPERVISED_CASE_OVERDUE, _has_date_passed),
        Rule(To.DISPATCHER, Template.CENTRE_SUPERVISION_OVERDUE, _has_centre_missed_date),
    ),
    SupervisionChanged: (
        Rule(To.DISPATCHER, Template.CENTRE_SUPERVISED, _is_change(SupervisionChange.GIVEN)),
        Rule(To.SUPERVISOR, Template.CENTRE_PROGRESS, _is_change(SupervisionChange.PROGRESS)),
        Rule(To.DISPATCHER, Template.CENTRE_SUPERVISION_DUE_SOON, _is_change(SupervisionChange.DATE_NEAR)),
        Rule(To.SUPERVISOR, Template.SUPERVISED_CASE_OVERDUE, _is_change(SupervisionChange.DATE_PASSED)),
        Rule(To.DISPATCHER, Template.CENTRE_SUPERVISION_OVERDUE, _is_change(SupervisionChange.DATE_PASSED)),
        Rule(To.SUPERVISOR, Template.SUPERVISED_CASE_MERGED, _is_change(SupervisionChange.CASE_MERGED)),
        Rule(To.SUPERVISOR, Template.SUPERVISED_CASE_DROPPED, _is_change(SupervisionChange.CASE_DROPPED)),
        Rule(To.SUPERVISOR, Template.SUPERVISED_CASE_CLOSED, _is_change(SupervisionChange.CASE_CLOSED)),
        Rule(To.INSPECTOR, Template.SUPERVISOR_LEFT, _is_change(SupervisionChange.SUPERVISOR_LEFT)),
    ),
    dispatch.WorkOrderAssigned: (
        Rule(To.COLLEAGUE, Template.ORDER_ASSIGNED),
        Rule(To.PARTY, Template.ORDER_RELEASED, _is_released),
    ),
    dispatch.WorkOrderPassedDown: (
        Rule(To.PASSED_TO, Template.ORDER_PASSED_DOWN),
        Rule(To.TAKEN_FROM, Template.ORDER_TAKEN_BACK),
    ),
    dispatch.WorkOrderDrafted: (
        Rule(To.COLLEAGUE, Template.DRAFT_WAITING),
        Rule(To.PARTY, Template.DRAFT_WAITING, _has_no_approvers),
    ),
    dispatch.WorkOrderDraftSentBack: (
        Rule(To.COLLEAGUE, Template.DRAFT_SENT_BACK),
        Rule(To.PASSED_TO, Template.DRAFT_SENT_BACK, _is_for_community),
    ),
    dispatch.WorkOrderCardShown: (
        Rule(To.PASSED_TO, Template.ORDER_OVERDUE, _is_leads_red_card),
        Rule(To.PARTY, Template.ORDER_DUE_SOON, _is_yellow_card),
        Rule(To.PARTY, Template.ORDER_OVERDUE, _is_red_card),
        Rule(To.DISPATCHER, Template.ORDER_OVERDUE_ELSEWHERE, _is_red_card),
    ),
}


def list_rules(event: NotifiedEvent) -> Iterator[Rule]:
    """Return the rules that apply to an event."""
    return (rule for rule in RULES[type(event)] if rule.only_if is None or rule.only_if(event))


def resolve_recipient(to: To, event: NotifiedEvent) -> To:
    """Return a rule's recipient; for a reminder, that is the role that has to act."""
    if to is To.WAITED_FOR and isinstance(event, intake.CaseReminded | intake.CaseCityReminded):
        return To(event.waits_for or To.LEAD)
    return to


def list_relations(to: To, event: NotifiedEvent) -> tuple[Relation, ...]:
    """Return the relations by which to look up recipients; none for reporters and supporters."""
    match resolve_recipient(to, event):
        case To.GRID_WORKER | To.CLERK | To.DISPATCHER | To.ARCHIVIST | To.INSPECTOR as role:
            return _list_staff_relations(event, Role(role))
        case To.NEXT:
            return _list_staff_relations(event, *_get_next_roles(event))
        case To.ON_DUTY | To.SUPERVISOR:
            return (Relation(Role.DISPATCHER), Relation(Role.INSPECTOR))
        case To.LEAD | To.CO_HANDLERS | To.PARTY | To.RETURNED_BY:
            codes = [
                each for each in _list_recipient_departments(to, event) if not event.restriction.bars(each)
            ]
            staff = (Role.CLERK, Role.COMMITTEE) if COMMUNITY_WORK in codes else ()
            officers = (Relation(Role.DEPARTMENT, code) for code in codes)
            return (*officers, *(Relation(role, event.community) for role in staff))
        case To.PASSED_TO | To.TAKEN_FROM:
            community = getattr(event, to, None)
            return tuple(Relation(role, community) for role in (Role.CLERK, Role.COMMITTEE) if community)
        case _:
            return ()


def list_accused_relations(event: NotifiedEvent) -> list[Relation]:
    """Return the relations of the accused, who get no message about a case in any of their roles."""
    role, department = event.restriction.accused_role, event.restriction.accused_department
    return [
        *([Relation(role)] if role else []),
        *([Relation(Role.DEPARTMENT, department)] if department else []),
    ]


def _get_next_roles(event: NotifiedEvent) -> tuple[Role, ...]:
    """Return the roles that must check a case or make its return visit next."""
    if isinstance(event, intake.CaseAnswered | intake.CaseChecked) and event.next_roles:
        return event.next_roles
    if isinstance(event, intake.CaseChecked):
        return (Role.DISPATCHER if _is_confidential(event) else event.restriction.rules.caller,)
    return (event.restriction.rules.verifier,)


def _list_staff_relations(event: NotifiedEvent, *roles: Role) -> tuple[Relation, ...]:
    """Return the relations of these roles, or of their stand-ins.

    Local staff are left out if they may not read the case.
    """
    restriction, places = event.restriction, {Role.GRID_WORKER: event.grid, Role.CLERK: event.community}
    is_alarm = _is_danger(event) or isinstance(event, DANGER_ANSWERS)
    told = restriction.rules.sees if is_alarm else restriction.rules.reads
    acting = map(restriction.acting, roles)
    return tuple(
        Relation(role, places.get(role, "")) for role in acting if role in told or role not in places
    )


def _list_recipient_departments(to: To, event: NotifiedEvent) -> tuple[str, ...]:
    """Return the codes of the departments that the recipient `to` stands for in an event."""
    if isinstance(event, intake.CaseClassified | intake.CaseCategoryCorrected):
        return (event.lead,)
    if to is To.CO_HANDLERS:
        return event.co_handlers if isinstance(event, WITH_CO_HANDLERS) else ()
    if isinstance(event, WITH_LEAD):
        return () if event.lead is None else (event.lead,)
    if not isinstance(event, WorkOrderEvent):
        return ()
    return _list_departments_of_order(to, event)


def _list_departments_of_order(to: To, event: WorkOrderEvent) -> tuple[str, ...]:
    if to is To.LEAD:
        return (event.department,)
    if to is To.RETURNED_BY and isinstance(event, dispatch.WorkOrderOffered):
        return () if event.returned_by is None else (event.returned_by,)
    return (event.party,) if isinstance(event, PARTIES) else ()


def list_required_relations(event: NotifiedEvent) -> list[Relation]:
    """Return all relations needed to find the recipients of an event."""
    return [
        *(each for rule in list_rules(event) for each in list_relations(rule.to, event)),
        *list_accused_relations(event),
    ]


def needs_followers(event: NotifiedEvent) -> bool:
    """Return whether handling an event requires the followers of its case."""
    if isinstance(event, intake.CaseSupported | intake.CaseFollowingChanged):
        return True
    addressees = [rule.to for rule in list_rules(event)]
    return To.SUPPORTERS in addressees or (isinstance(event, WorkOrderEvent) and To.REPORTER in addressees)

"""Records in a case that one of its persons has died, left or returned. Pure."""

from collections.abc import Sequence
from datetime import datetime
from itertools import groupby
from operator import attrgetter

from msgspec.structs import replace

from chassis.local_time import to_local_day
from contracts.categories import Flag
from contracts.intake.events import AbsenceNews, CaseAbsenceNoted
from contracts.intake.views.absences import AbsenceCause
from contracts.procedures import Procedure
from contracts.registry.events import AlarmNews, WatchRole
from services.intake.case.lifecycle.advancing import Actor, Entry, Outcome, Values, advance, build_event
from services.intake.case.lifecycle.permissions import check_timer_step, find_timer_row
from services.intake.case.model.absence import (
    REPORTER,
    is_secret,
    list_absences,
    list_absent_subjects,
    set_absence,
)
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import TIME_FOR_PAPERS, get_application, get_mediation, get_record
from services.intake.case.model.states import STILL_OPEN, UNRESOLVED, By, State, Step
from services.intake.case.model.values import Absence

_NEWS = {AbsenceCause.DECEASED: AbsenceNews.DIED, None: AbsenceNews.RETURNED}
_ALARM_NEWS = {
    AlarmNews.SEEN_WELL: AbsenceNews.ALARM_ANSWERED,
    AlarmNews.AWAY: AbsenceNews.ALARM_ANSWERED,
    AlarmNews.MISSED_AGAIN: AbsenceNews.ALARM_REPEATED,
}


def note_absence(case: Case, absence: Absence, *, tells_lead: bool, now: datetime) -> Outcome:
    """Record or clear an absence, and tell those who have to decide what follows.

    Only an open procedure that the window may read gets a timeline entry. Elsewhere the day of the entry
    would tell local staff who the reporter is.
    """
    noted = set_absence(case, absence)
    changed = sorted({*list_absences(noted)} ^ {*list_absences(case)}, key=lambda each: each.part)
    if not changed or case.state not in STILL_OPEN:
        return Outcome(noted, (), ())
    part = changed[0].part
    news = _NEWS.get(absence.cause, AbsenceNews.LEFT)
    if part == REPORTER:
        # Only the dispatcher ends the wait for a secret reporter.
        is_awaited = case.state is State.AWAITING_REPORTER and is_secret(case)
        return _emit_without_entry(noted, {"news": news}, now) if is_awaited else Outcome(noted, (), ())
    fields = {"news": news, "lead": case.work.lead if tells_lead else None, "for_window": not is_secret(case)}
    if is_secret(case) or (case.work.lead is not None and not tells_lead):
        return _emit_without_entry(noted, fields | {"needs_conclusion": False}, now)
    return advance(
        noted,
        check_timer_step(noted, Step.NOTE_ABSENCE, now),
        Actor(By.SYSTEM, now),
        detail={"absent_part": part, "absence": absence.cause or AbsenceNews.RETURNED},
        event_fields=fields | {"needs_conclusion": _needs_conclusion(noted)},
    )


def note_alarm_news(case: Case, news: AlarmNews, *, by: WatchRole | None, now: datetime) -> Outcome:
    """Record news about the person of a watch's alarm. The rescue goes on until its handler ends it."""
    return advance(
        case,
        check_timer_step(case, Step.NOTE_ABSENCE, now),
        Actor(By.SYSTEM, now),
        detail={"alarm_news": news, **({"alarm_news_by": by} if by else {})},
        event_fields={
            "news": _ALARM_NEWS.get(news, AbsenceNews.ALARM_STANDS),
            "lead": None if case.work.returned else case.work.lead,
        },
    )


def return_to_window(case: Case, *, now: datetime) -> Outcome | None:
    """Stop waiting for a dead applicant's papers, and let the window decide; None for any other case."""
    row = find_timer_row(case, Step.RETURN_TO_WINDOW, now)
    application = get_application(case)
    if row is None or application is None:
        return None
    record = replace(get_record(case), application=replace(application, to_check=True), waits_until=None)
    return advance(case, row, Actor(By.SYSTEM, now), changes={"proceeding": record})


def resume_wait(case: Case, timeline: Sequence[Entry], *, now: datetime) -> Outcome | None:
    """恢复待补充: let a case wait again for the answer or the papers of a reporter who is back.

    Returns None unless the case's latest change of state cut such a wait short because of the absence.
    """
    row = find_timer_row(case, Step.RESUME_WAIT, now)
    # Of each run of entries with the same state, the first is the one that changed the state.
    transitions = [next(run) for _, run in groupby(timeline, key=attrgetter("state"))]
    latest = transitions[-1] if transitions else None
    if row is None or latest is None or not _was_cut_short(latest):
        return None
    # A wait that was resumed before still counts from its first start.
    began = next(
        each for each in reversed(transitions) if each.state == row.target and each.step != Step.RESUME_WAIT
    )
    changes = {}
    if latest.step == Step.RETURN_TO_WINDOW and (application := get_application(case)):
        # The wait was for papers: undo what `return_to_window` did.
        changes["proceeding"] = replace(
            get_record(case),
            application=replace(application, to_check=False),
            waits_until=to_local_day(began.at) + TIME_FOR_PAPERS,
        )
    resumed = advance(case, row, Actor(By.SYSTEM, now), changes=changes)
    return resumed._replace(case=resumed.case.with_changes(state_since=began.at))


def _was_cut_short(ending: Entry) -> bool:
    """Return whether a timeline entry ended a wait because the reporter was absent.

    An absence is the only reason for which the system stops waiting for an answer before it is due, or
    returns an application to the window.
    """
    if ending.step == Step.RESUME_TRIAGE and (due_at := ending.detail.get("due_at")):
        return ending.at < datetime.fromisoformat(due_at)
    return ending.step == Step.RETURN_TO_WINDOW


def release_mediator(case: Case, *, now: datetime) -> Outcome:
    """Give a mediation back to its lead, because the member of staff who mediated it has left that unit."""
    mediation = get_mediation(case)
    if mediation.mediator_id is None or case.state not in UNRESOLVED:
        return Outcome(case, (), ())
    released = case.with_changes(
        proceeding=replace(get_record(case), mediation=replace(mediation, mediator_id=None))
    )
    return advance(
        released,
        check_timer_step(case, Step.NOTE_ABSENCE, now),
        Actor(By.SYSTEM, now),
        detail={"absent_part": "mediator", "absence": AbsenceCause.LEFT_POST},
        event_fields={"news": AbsenceNews.MEDIATOR_LEFT, "lead": case.work.lead},
    )


def _needs_conclusion(case: Case) -> bool:
    """Return whether the applicant is absent, or a party has died."""
    causes = {each.cause for each in list_absent_subjects(case)}
    if case.procedure is Procedure.APPLICATION:
        return bool(causes) and not case.traits.has(Flag.ENQUIRY)
    return AbsenceCause.DECEASED in causes


def _emit_without_entry(case: Case, fields: Values, now: datetime) -> Outcome:
    """Emit the event without a timeline entry."""
    counted = case.with_changes(emitted=case.emitted + 1)
    return Outcome(counted, (build_event(CaseAbsenceNoted, case, now, fields),), ())

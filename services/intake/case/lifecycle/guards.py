"""Conditions of the six-step loop: predicates select a row, and guards refuse a step. Pure.

Each docstring states the condition that must hold, because the generated page quotes it.
"""

from datetime import datetime, timedelta

from chassis.local_time import to_local_day
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.intake.events import CancelCause, Closure
from contracts.intake.views.danger import DangerStatus
from contracts.limits import MAX_TEXT_LENGTH
from contracts.procedures import CENTRE
from contracts.registry.events import UNKNOWN_PLACE
from contracts.vocabulary import VISIBLE_KINDS, Evidence, MediaKind, Role, Urgency
from services.distance import measure_distance_m
from services.intake.case.lifecycle.guard_input import (
    CallAttempt,
    Deadline,
    GuardInput,
    Implied,
    MainCase,
    NewCategory,
    NewPlace,
    NewReport,
    Rating,
    Resumption,
    Sealing,
    SiteVisit,
)
from services.intake.case.model.absence import get_reporter_to_contact, is_reporter_absent, is_secret
from services.intake.case.model.case import filter_new_evidence
from services.intake.case.model.errors import (
    DangerWouldBeLost,
    HandlerMayNotCheck,
    MasterNotOpen,
    NotConfirmed,
    NothingChanged,
    NotSmall,
    OthersFollow,
    PlaceUnclear,
    ReporterUnknown,
    SameCase,
    TooFarAway,
    TooFewAttempts,
    TooLateToReopen,
)
from services.intake.case.model.states import By
from services.refusals import (
    EvidenceMissing,
    OccurredInFuture,
    TextTooLong,
    TextTooShort,
    UnknownCategory,
    UnknownDepartment,
    UnknownGrid,
)

MIN_SCORE, MAX_SCORE = 1, 5
MAX_FILES = 100
MAX_ADDITIONS = 100
DISSATISFACTIONS_BEFORE_CONFERENCE = 2
ATTEMPTS, ATTEMPT_DAYS = 3, 2
REOPENING_PERIOD = timedelta(days=15)
# The reporter has nothing to add: is satisfied or anonymous, or is the grid worker who has settled the matter
# on the spot, as the resident has confirmed.
NOTHING_TO_ADD = frozenset({Closure.SATISFIED, Closure.ANONYMOUS, Closure.SELF})
REACH_M = 200.0


def has_known_reporter(facts: GuardInput) -> bool:
    """The reporter is known."""
    return not facts.case.report.anonymous


def is_anonymous(facts: GuardInput) -> bool:
    """The report is anonymous."""
    return facts.case.report.anonymous


def needs_check(facts: GuardInput) -> bool:
    """The case is not answered in writing."""
    return not facts.case.is_written


def is_written(facts: GuardInput) -> bool:
    """The case is answered in writing."""
    return facts.case.is_written


def is_written_to_reporter(facts: GuardInput) -> bool:
    """The case is answered in writing, and its reporter is known."""
    return is_written(facts) and has_known_reporter(facts)


def is_written_to_nobody(facts: GuardInput) -> bool:
    """The case is answered in writing, and the report is anonymous."""
    return is_written(facts) and is_anonymous(facts)


def may_be_written(facts: GuardInput) -> bool:
    """The case is an ordinary matter or an enquiry, and neither a danger nor an incident."""
    return facts.case.may_be_written


def may_be_written_to_reporter(facts: GuardInput) -> bool:
    """The case may be answered in writing, and its reporter is known."""
    return may_be_written(facts) and has_known_reporter(facts)


def may_be_written_to_nobody(facts: GuardInput) -> bool:
    """The case may be answered in writing, and the report is anonymous."""
    return may_be_written(facts) and is_anonymous(facts)


def is_below_conference(facts: GuardInput) -> bool:
    """The case has been reopened at most once, so it does not go to the joint conference yet."""
    return facts.case.work.escalation < DISSATISFACTIONS_BEFORE_CONFERENCE


def is_due_for_conference(facts: GuardInput) -> bool:
    """The case has been reopened twice, so it goes to the joint conference next."""
    return facts.case.work.escalation >= DISSATISFACTIONS_BEFORE_CONFERENCE


def has_limit_passed(facts: GuardInput) -> bool:
    """The time limit of the state has passed."""
    due_at = facts.get_request(Deadline).due_at
    return due_at is not None and facts.actor.now > due_at


def lapses(facts: GuardInput) -> bool:
    """The limit has passed, the reporter could read the question, and the case has no followers or danger."""
    case = facts.case
    # An applicant was given the list of missing papers in writing.
    may_be_unaware = (case.may_miss_questions or is_reporter_absent(case)) and not case.awaits_papers
    return has_limit_passed(facts) and not (
        facts.related.has_followers or case.danger.is_active or may_be_unaware
    )


def goes_on_unanswered(facts: GuardInput) -> bool:
    """The reporter has died or left, or the limit has passed for a case that does not lapse."""
    case = facts.case
    is_futile = is_reporter_absent(case) and not (case.awaits_papers or is_secret(case))
    return is_futile or (has_limit_passed(facts) and not lapses(facts))


def is_unsigned(facts: GuardInput) -> bool:
    """No department has signed for the report, and it is not the work of a resolution."""
    return facts.case.unsigned


def is_implied(facts: GuardInput) -> bool:
    """The step is part of another command."""
    return isinstance(facts.request, Implied)


def is_resumed(facts: GuardInput) -> bool:
    """An incident is resumed, or the city's 12345 platform has returned the case's ticket."""
    return facts.case.is_incident or facts.get_request(Resumption).is_returned_by_city


def is_incident(facts: GuardInput) -> bool:
    """The case is the main case of an incident, which is called off or resumed."""
    return facts.case.is_incident


def is_not_following(facts: GuardInput) -> bool:
    """The caller has neither reported nor supported the case."""
    return not facts.related.caller_follows


def is_centre_staff(facts: GuardInput) -> bool:
    """The caller works at the centre.

    Reporters and those who act for them use other commands to take a report out of a main case.
    """
    return not facts.actor.roles.isdisjoint(CENTRE)


def has_room_for_file(facts: GuardInput) -> bool:
    """The case has fewer than 100 files."""
    return len(facts.case.documents) < MAX_FILES


def has_report_files(facts: GuardInput) -> bool:
    """The report has a file."""
    return bool(facts.case.report_files)


def require_no_followers(facts: GuardInput) -> None:
    """The case has no merged reports and no supporters. Raises: OthersFollow."""
    if facts.related.has_followers:
        raise OthersFollow


def respect_withdrawal(facts: GuardInput) -> None:
    """A dispatcher does not undo the reporter's withdrawal. Raises: Forbidden."""
    if facts.case.ending.cancelled_for is CancelCause.WITHDRAWN and facts.by is By.DISPATCHER:
        raise Forbidden("only the reporter can undo a withdrawal")


def require_reason_of_staff(facts: GuardInput) -> None:
    """Staff give a reason; the reporter need not. Raises: TextTooShort, TextTooLong."""
    if facts.text or facts.by is not By.REPORTER:
        check_length(facts.text)


def require_reason_of_person(facts: GuardInput) -> None:
    """A reason is given if a person takes the step. Raises: TextTooShort, TextTooLong."""
    if facts.by is not By.RULE:
        check_length(facts.text)


def require_changed_classification(facts: GuardInput) -> None:
    """The category or a department changes. Raises: NothingChanged."""
    if facts.get_request(NewCategory).changes_nothing:
        raise NothingChanged


def check_addition_limit(facts: GuardInput) -> None:
    """A case has at most 100 additions. Raises: Invalid."""
    if len(facts.case.report.additions) >= MAX_ADDITIONS:
        raise Invalid(field="text", reason="too_many")


def require_report_file(facts: GuardInput) -> None:
    """The file belongs to the report. Raises: Invalid."""
    if not facts.evidence:
        raise Invalid("this file is not, or no longer, attached here; reload the page", field="media")


def is_in_danger(facts: GuardInput) -> bool:
    """The case counts as a danger to life."""
    return facts.case.danger.is_active


def is_question_open(facts: GuardInput) -> bool:
    """The reporter has not answered the last question."""
    return facts.case.report.question_open


def awaits_no_papers(facts: GuardInput) -> bool:
    """The case does not wait for an application's papers, which only the window accepts."""
    return not facts.case.awaits_papers


def preserve_danger(facts: GuardInput) -> None:
    """A danger is merged only into a live danger that is at least as certain. Raises: DangerWouldBeLost."""
    main = facts.get_request(MainCase)
    if facts.case.holds_danger and main.is_open and not main.covers_danger:
        raise DangerWouldBeLost


def is_danger_unconfirmed(facts: GuardInput) -> bool:
    """No dispatcher has confirmed a danger."""
    return facts.case.danger.status is not DangerStatus.CONFIRMED


def is_danger_unanswered(facts: GuardInput) -> bool:
    """A danger has waited five minutes for a dispatcher, or 15 minutes if the report is a long letter."""
    return facts.case.danger.is_active and has_limit_passed(facts)


def is_reopening_period_over(facts: GuardInput) -> bool:
    """The case was closed fifteen days ago or more."""
    return (
        facts.case.ending.closed_at is not None
        and facts.actor.now - facts.case.ending.closed_at >= REOPENING_PERIOD
    )


def is_ready_to_archive(facts: GuardInput) -> bool:
    """The reporter is satisfied or anonymous and it is no incident, or it was closed fifteen days ago."""
    return (
        facts.case.ending.closure in NOTHING_TO_ADD and not facts.case.is_incident
    ) or is_reopening_period_over(facts)


def require_known_place(facts: GuardInput) -> None:
    """The grid is known and exists. Raises: PlaceUnclear, UnknownGrid."""
    report = facts.get_request(NewReport)
    if not report.names_place:
        raise PlaceUnclear
    if report.grid is None:
        raise UnknownGrid


def require_past_occurrence(facts: GuardInput) -> None:
    """The matter is not dated in the future. Raises: OccurredInFuture."""
    _check_past(facts.get_request(NewReport).occurred_at, facts.actor.now)


def _check_past(at: datetime | None, now: datetime) -> None:
    if at is None or at > now:
        raise OccurredInFuture


def check_length(text: str, *, if_empty: str = "write a few words") -> None:
    """Check that a text has 1 to 5,000 characters. Raises: TextTooShort, TextTooLong."""
    if not text:
        raise TextTooShort(if_empty, minimum=1)
    if len(text) > MAX_TEXT_LENGTH:
        raise TextTooLong(maximum=MAX_TEXT_LENGTH)


def require_text(facts: GuardInput) -> None:
    """The text has 1 to 5,000 characters. Raises: TextTooShort, TextTooLong."""
    check_length(facts.text)


def require_text_or_evidence(facts: GuardInput) -> None:
    """There is a text of 1 to 5,000 characters or an attachment. Raises: TextTooShort, TextTooLong."""
    if facts.text or not facts.evidence:
        check_length(facts.text, if_empty="write a few words, or add a photo")


def require_description(facts: GuardInput) -> None:
    """The report has a text of 1 to 5,000 characters, a recording, a picture with a category, or a danger.

    Raises: TextTooShort, TextTooLong.
    """
    report = facts.get_request(NewReport)
    is_shown = report.category is not None and _has_photo_or_video(facts.evidence)
    is_spoken = any(each.kind is MediaKind.SOUND for each in facts.evidence)
    if facts.text or not (is_shown or is_spoken or report.is_danger):
        check_length(facts.text, if_empty="write a few words, or add a photo and choose a category")


def require_picture_if_visible(facts: GuardInput) -> None:
    """A grid worker attaches a photo or video of a visible, non-urgent matter. Raises: EvidenceMissing."""
    report = facts.get_request(NewReport)
    if facts.by is not By.GRID_WORKER or report.category is None or report.is_danger:
        return
    needs_picture = report.category.kind in VISIBLE_KINDS and report.category.urgency is not Urgency.URGENT
    if needs_picture and not _has_photo_or_video(facts.evidence):
        raise EvidenceMissing(missing="photo_or_video")


def require_photos_before_and_after(facts: GuardInput) -> None:
    """A repair in a public place has photos from before and after. Raises: EvidenceMissing."""
    report = facts.get_request(NewReport)
    if report.category is None or not report.category.photos:
        return
    if not _has_photo(report.before):
        raise EvidenceMissing(missing="photo_before")
    if not _has_photo(facts.evidence):
        raise EvidenceMissing(missing="photo_after")


def require_confirmation(facts: GuardInput) -> None:
    """The resident confirms that the matter is settled. Raises: NotConfirmed."""
    if not facts.get_request(NewReport).confirmed:
        raise NotConfirmed


def require_known_category(facts: GuardInput) -> None:
    """The category is in force. Raises: UnknownCategory."""
    if facts.get_request(NewCategory).category is None:
        raise UnknownCategory


def require_small_matter(facts: GuardInput) -> None:
    """The category is in force, and may be settled on the spot. Raises: UnknownCategory, NotSmall."""
    category = facts.get_request(NewReport).category
    if category is None:
        raise UnknownCategory
    if not category.small:
        raise NotSmall(category=category.code)


def require_known_reporter(facts: GuardInput) -> None:
    """The reporter is not anonymous, and has not died or left. Raises: ReporterUnknown."""
    case = facts.case
    # A refusal would tell a department who a secret reporter is, and its question holds nothing up.
    may_know = facts.by is not By.DEPARTMENT or not is_secret(case)
    if case.report.anonymous or (may_know and is_reporter_absent(case)):
        raise ReporterUnknown


def require_reporter_to_ring(facts: GuardInput) -> None:
    """The reporter has not died or been deleted. Raises: ReporterUnknown."""
    if is_reporter_absent(facts.case):
        get_reporter_to_contact(facts.case)


def require_another_case(facts: GuardInput) -> None:
    """The case is not being merged into itself. Raises: SameCase."""
    if facts.get_request(MainCase).is_same_case:
        raise SameCase


def require_open_main_case(facts: GuardInput) -> None:
    """The main case, into which this case is merged, is open. Raises: MasterNotOpen."""
    if not facts.get_request(MainCase).is_open:
        raise MasterNotOpen


def require_known_departments(facts: GuardInput) -> None:
    """The lead and the co-handlers exist. Raises: UnknownDepartment."""
    if unknown := facts.get_request(NewCategory).unknown_departments:
        raise UnknownDepartment(department=unknown[0])


def exclude_handlers(facts: GuardInput) -> None:
    """The verifier has not handled the case. Raises: HandlerMayNotCheck."""
    if facts.actor.account in facts.case.workers:
        raise HandlerMayNotCheck


def require_photo_if_visible(facts: GuardInput) -> None:
    """A check on site of an event or component has a photo of its condition. Raises: EvidenceMissing."""
    if facts.case.classification.kind in VISIBLE_KINDS:
        require_photo_if_on_site(facts)


def _is_on_site(facts: GuardInput) -> bool:
    """Return whether this check needs a visit to the place.

    It does if the case's rules ask for one and the usual role makes the check. A stand-in need not go there.
    """
    rules = facts.case.restriction.rules
    return rules.on_site and facts.by is By(rules.verifier)


def require_photo_if_on_site(facts: GuardInput) -> None:
    """A check on site has a photo of the place. Raises: EvidenceMissing."""
    if _is_on_site(facts) and not _has_photo(facts.evidence):
        raise EvidenceMissing(missing="photo")


def check_file_limit(facts: GuardInput) -> None:
    """A case has at most 100 files. Raises: Invalid."""
    if len(facts.case.documents) + len(filter_new_evidence(facts.case, facts.evidence)) > MAX_FILES:
        raise Invalid(field="evidence", reason="too_many")


def require_new_file(facts: GuardInput) -> None:
    """At least one file is new to the case. Raises: EvidenceMissing."""
    if not facts.evidence:
        raise EvidenceMissing(missing="file")


def check_attempt_time(facts: GuardInput) -> None:
    """The attempt was made between the check and now. Raises: OccurredInFuture, Invalid."""
    at = facts.get_request(CallAttempt).at
    _check_past(at, facts.actor.now)
    if at is not None and at < facts.case.state_since:
        raise Invalid("choose a time after the result was checked", field="at")


def require_enough_attempts(facts: GuardInput) -> None:
    """Three attempts to reach the reporter were made, at different times and on two days.

    Days are those of Asia/Shanghai. A reporter who has died or left needs none. Raises: TooFewAttempts.
    """
    if is_reporter_absent(facts.case):
        return
    times = {each.at for each in facts.case.work.attempts}
    if len(times) < ATTEMPTS or len(set(map(to_local_day, times))) < ATTEMPT_DAYS:
        raise TooFewAttempts(attempts=ATTEMPTS, days=ATTEMPT_DAYS)


def is_rated(facts: GuardInput) -> bool:
    """The case was closed with a rating."""
    return facts.case.ending.closure is Closure.SATISFIED


def require_resident(facts: GuardInput) -> None:
    """The reporter is a resident, not a member of staff. Raises: Forbidden."""
    if Role.RESIDENT not in facts.actor.roles:
        raise Forbidden("staff do not rate their own reports")


def require_valid_score(facts: GuardInput) -> None:
    """The score is 1 to 5. Raises: Invalid."""
    check_score(facts.get_request(Rating).score)


def check_score(score: int) -> None:
    """Check that a score is 1 to 5. Raises: Invalid."""
    if not MIN_SCORE <= score <= MAX_SCORE:
        raise Invalid(f"from {MIN_SCORE} to {MAX_SCORE}", field="score")


def require_recent_closing(facts: GuardInput) -> None:
    """The case was closed fifteen days ago at most. Raises: TooLateToReopen."""
    check_recent(facts.case.ending.closed_at, facts.actor.now)


def check_recent(closed_at: datetime | None, now: datetime) -> None:
    """Check that something was closed fifteen days ago at most. Raises: TooLateToReopen."""
    if closed_at is None or now - closed_at > REOPENING_PERIOD:
        raise TooLateToReopen(days=REOPENING_PERIOD.days)


def require_complete_timeline(facts: GuardInput) -> None:
    """No entry is missing from the timeline to be sealed. Raises: EvidenceMissing."""
    if facts.get_request(Sealing).has_gaps:
        raise EvidenceMissing(missing="documents")


def _has_photo(evidence: tuple[Evidence, ...]) -> bool:
    return any(each.kind is MediaKind.PHOTO for each in evidence)


def _has_photo_or_video(evidence: tuple[Evidence, ...]) -> bool:
    return any(each.kind in {MediaKind.PHOTO, MediaKind.VIDEO} for each in evidence)


def is_from_afar(facts: GuardInput) -> bool:
    """Return whether the verifier is too far away, or at an unknown position.

    For what is neither an event nor a component, this counts only if she gives a reason, so that no such
    check is refused.
    """
    case = facts.case
    visit = facts.get_request(SiteVisit)
    if not _is_on_site(facts) or case.place.point is None:
        return False
    if case.classification.kind not in VISIBLE_KINDS and not visit.afar_reason:
        return False
    return visit.point is None or measure_distance_m(case.place.point, visit.point) > REACH_M


def check_distance(facts: GuardInput) -> None:
    """The grid worker is within 200 m of a located event or component, or gives a reason.

    Raises: EvidenceMissing, TooFarAway, TextTooShort, TextTooLong.
    """
    if not is_from_afar(facts):
        return
    visit = facts.get_request(SiteVisit)
    if visit.afar_reason:
        check_length(visit.afar_reason)
    elif visit.point is None:
        raise EvidenceMissing(missing="point")
    else:
        raise TooFarAway(reach_m=REACH_M)


def require_public_matter(facts: GuardInput) -> None:
    """The case is an event or a component and is not confidential. Raises: NotFound."""
    if facts.case.classification.kind not in VISIBLE_KINDS or facts.case.restriction.is_private:
        raise NotFound


def require_known_new_grid(facts: GuardInput) -> None:
    """The new grid, if any, exists. Raises: UnknownGrid."""
    place = facts.get_request(NewPlace)
    if "grid" in place.changed and place.grid is None:
        raise UnknownGrid


def keep_lead_within_place(facts: GuardInput) -> None:
    """The lead may only narrow the case's place, and not move the case out of it. Raises: Invalid."""
    new = facts.get_request(NewPlace)
    place = facts.case.place
    # The lead may choose again anywhere within the place that the case had before it was narrowed.
    original = place.narrowed_from or place.grid
    stays_within = original == UNKNOWN_PLACE or original in new.around
    if facts.by is By.DEPARTMENT and "grid" in new.changed and not stays_within:
        raise Invalid("this lies outside the case's place; ask the dispatch centre to move it", field="grid")


def require_changed_place(facts: GuardInput) -> None:
    """The point, the address or the grid changes. Raises: EvidenceMissing."""
    if not facts.get_request(NewPlace).changed:
        raise EvidenceMissing(missing="place")

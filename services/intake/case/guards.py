"""Conditions of the life-cycle table: predicates select a row, and guards refuse a step. Pure."""

from datetime import datetime, timedelta
from uuid import UUID

import msgspec

from chassis.local_time import local_day
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.intake.events import Closure
from contracts.limits import MAX_TEXT_LENGTH
from contracts.vocabulary import Evidence, Kind, MediaKind, Point, Role, Urgency
from services.distance import distance_m
from services.intake.case.errors import (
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
from services.intake.reference.values import Category, Grid
from services.refusals import (
    EvidenceMissing,
    OccurredInFuture,
    TextTooLong,
    TextTooShort,
    UnknownCategory,
    UnknownDepartment,
    UnknownGrid,
)

SCORE_MIN, SCORE_MAX = 1, 5
FILES_MAX = 100
ADDITIONS_MAX = 100
DISSATISFACTIONS_BEFORE_CONFERENCE = 2
ATTEMPTS, ATTEMPT_DAYS = 3, 2
REOPENING_PERIOD = timedelta(days=15)
# What is at a place, and so can be photographed.
VISIBLE_KINDS = frozenset({Kind.EVENT, Kind.COMPONENT})
# The reporter has nothing to add: is satisfied or anonymous, or is the grid worker who has settled the matter
# on the spot, as the resident has confirmed.
NOTHING_TO_ADD = frozenset({Closure.SATISFIED, Closure.ANONYMOUS, Closure.SELF})
REACH_M = 200.0


class GuardInput(msgspec.Struct, frozen=True, kw_only=True):
    """The values that guards inspect; each step fills in only the fields that it needs.

    `by` is the acting role, and `account` is the caller's account. `grid` and `category` come from the mirror
    of registry's data. `place_named` is true if the report names a grid or a building. `place` is the
    position of the case, and `own_point` is the position of the grid worker.

    `before` holds the files taken before the work, and `evidence` holds the files taken after it. `files` is
    the number of files that the case would have after the step. `corrected` names the location fields that
    would change. `waits_since` and `due_at` are the start and the deadline of the current state.

    `followed` is true if the case has merged reports or supporters, and `unsigned` if it is somebody's own
    report for which no department has signed. `additions` counts the additions that it has, and
    `report_files` the files of its report. `relayed` is true if staff took the report for somebody.
    """

    by: str
    now: datetime
    account: UUID | None = None
    grid: Grid | None = None
    place_named: bool = True
    category: Category | None = None
    kind: Kind | None = None
    urgency: Urgency | None = None
    unknown_departments: tuple[str, ...] = ()
    occurred_at: datetime | None = None
    text: str = ""
    danger: bool = False
    danger_confirmed: bool = False
    master_in_danger: bool = False
    question_open: bool = False
    papers_checked: bool = False
    awaits_papers: bool = False
    evidence: tuple[Evidence, ...] = ()
    files: int = 0
    before: tuple[Evidence, ...] = ()
    confirmed: bool = False
    same_case: bool = False
    master_open: bool = False
    waits_since: datetime | None = None
    due_at: datetime | None = None
    attempts: tuple[datetime, ...] = ()
    place: Point | None = None
    own_point: Point | None = None
    afar_reason: str = ""
    corrected: frozenset[str] = frozenset()
    workers: tuple[UUID, ...] = ()
    on_site: bool = True
    anonymous: bool = False
    confidential: bool = False
    escalation: int = 0
    score: int = 0
    closure: Closure | None = None
    closed_at: datetime | None = None
    documents_present: bool = False
    followed: bool = False
    relayed: bool = False
    unsigned: bool = False
    withdrawn: bool = False
    unchanged: bool = False
    is_resident: bool = False
    additions: int = 0
    report_files: int = 0


def reporter_known(facts: GuardInput) -> bool:
    """The reporter is known."""
    return not facts.anonymous


def anonymous(facts: GuardInput) -> bool:
    """The report is anonymous."""
    return facts.anonymous


def below_the_conference(facts: GuardInput) -> bool:
    """The case has been reopened at most once, so it does not go to the joint conference yet."""
    return facts.escalation < DISSATISFACTIONS_BEFORE_CONFERENCE


def due_for_the_conference(facts: GuardInput) -> bool:
    """The case has been reopened twice, so it goes to the joint conference next."""
    return facts.escalation >= DISSATISFACTIONS_BEFORE_CONFERENCE


def limit_passed(facts: GuardInput) -> bool:
    """The time limit of the state has passed."""
    return facts.due_at is not None and facts.now > facts.due_at


def lapses(facts: GuardInput) -> bool:
    """The limit has passed, the reporter could read the question, nobody follows, and it is no danger."""
    return limit_passed(facts) and not (facts.followed or facts.danger or facts.relayed)


def goes_on_unanswered(facts: GuardInput) -> bool:
    """The limit has passed, but staff took the report, others follow the case, or it is a danger."""
    return limit_passed(facts) and not lapses(facts)


def unsigned(facts: GuardInput) -> bool:
    """No department has signed for the report, and it is not the work of a resolution."""
    return facts.unsigned


def incident_called_off(facts: GuardInput) -> bool:
    """A dispatcher has called off the incident whose main case this is."""
    return facts.withdrawn


def agreed_at_once(facts: GuardInput) -> bool:
    """A dispute without violence is recorded together with the agreement that settles it."""
    return facts.confirmed


def has_report_files(facts: GuardInput) -> bool:
    """The report has a file."""
    return facts.report_files > 0


def nobody_follows(facts: GuardInput) -> None:
    """The case has no merged reports and no supporters. Raises: OthersFollow."""
    if facts.followed:
        raise OthersFollow


def withdrawal_respected(facts: GuardInput) -> None:
    """A dispatcher does not undo the reporter's withdrawal. Raises: Forbidden."""
    if facts.withdrawn and facts.by == Role.DISPATCHER:
        raise Forbidden("only the reporter can undo a withdrawal")


def reason_if_staff(facts: GuardInput) -> None:
    """Staff give a reason; the reporter need not. Raises: TextTooShort, TextTooLong."""
    if facts.text or facts.by != "reporter":
        check_length(facts.text)


def reason_unless_by_rule(facts: GuardInput) -> None:
    """A person gives a reason. Raises: TextTooShort, TextTooLong."""
    if facts.by != "rule":
        check_length(facts.text)


def classification_changed(facts: GuardInput) -> None:
    """The category or a department changes. Raises: NothingChanged."""
    if facts.unchanged:
        raise NothingChanged


def within_addition_limit(facts: GuardInput) -> None:
    """A case has at most 100 additions. Raises: Invalid."""
    if facts.additions >= ADDITIONS_MAX:
        raise Invalid(field="text", reason="too_many")


def report_file_named(facts: GuardInput) -> None:
    """The file belongs to the report. Raises: Invalid."""
    if not facts.evidence:
        raise Invalid("this file is not, or no longer, attached here; reload the page", field="media")


def in_danger(facts: GuardInput) -> bool:
    """The case counts as a danger to life."""
    return facts.danger


def question_open(facts: GuardInput) -> bool:
    """The reporter has not answered the last question."""
    return facts.question_open


def papers_checked(facts: GuardInput) -> bool:
    """The window has just compared an application's papers with the catalogue."""
    return facts.papers_checked


def awaits_no_papers(facts: GuardInput) -> bool:
    """The case does not wait for an application's papers, which only the window accepts."""
    return not facts.awaits_papers


def danger_preserved(facts: GuardInput) -> None:
    """A danger is merged only into a live danger that is no less certain. Raises: DangerWouldBeLost."""
    if facts.danger and facts.master_open and not facts.master_in_danger:
        raise DangerWouldBeLost


def danger_unconfirmed(facts: GuardInput) -> bool:
    """No dispatcher has confirmed a danger."""
    return not facts.danger_confirmed


def danger_unanswered(facts: GuardInput) -> bool:
    """A danger has waited five minutes for a dispatcher, or 15 for a long letter."""
    return facts.danger and limit_passed(facts)


def reopening_period_over(facts: GuardInput) -> bool:
    """The case was closed fifteen days ago or more."""
    return facts.closed_at is not None and facts.now - facts.closed_at >= REOPENING_PERIOD


def ready_to_archive(facts: GuardInput) -> bool:
    """The reporter is satisfied or anonymous, or the case was closed fifteen days ago or more."""
    return facts.closure in NOTHING_TO_ADD or reopening_period_over(facts)


def place_known(facts: GuardInput) -> None:
    """The grid is known and exists. Raises: PlaceUnclear, UnknownGrid."""
    if not facts.place_named:
        raise PlaceUnclear
    if facts.grid is None:
        raise UnknownGrid


def not_in_future(facts: GuardInput) -> None:
    """The time is not in the future. Raises: OccurredInFuture."""
    if facts.occurred_at is None or facts.occurred_at > facts.now:
        raise OccurredInFuture


def check_length(text: str, *, if_empty: str = "write a few words") -> None:
    """Check that a text has 1 to 5,000 characters. Raises: TextTooShort, TextTooLong."""
    if not text:
        raise TextTooShort(if_empty, minimum=1)
    if len(text) > MAX_TEXT_LENGTH:
        raise TextTooLong(maximum=MAX_TEXT_LENGTH)


def text_length(facts: GuardInput) -> None:
    """The text has 1 to 5,000 characters. Raises: TextTooShort, TextTooLong."""
    check_length(facts.text)


def text_or_evidence(facts: GuardInput) -> None:
    """There is a text of 1 to 5,000 characters or an attachment. Raises: TextTooShort, TextTooLong."""
    if facts.text or not facts.evidence:
        check_length(facts.text, if_empty="write a few words, or add a photo")


def matter_described(facts: GuardInput) -> None:
    """The report has a text of 1 to 5,000 characters, a recording, a picture with a category, or a danger.

    Raises: TextTooShort, TextTooLong.
    """
    is_shown = facts.kind is not None and _has_photo_or_video(facts.evidence)
    is_spoken = any(each.kind is MediaKind.SOUND for each in facts.evidence)
    if facts.text or not (is_shown or is_spoken or facts.danger):
        check_length(facts.text, if_empty="write a few words, or add a photo and choose a category")


def picture_if_visible(facts: GuardInput) -> None:
    """A grid worker attaches a photo or video of a visible, non-urgent matter. Raises: EvidenceMissing."""
    is_urgent = facts.danger or facts.urgency is Urgency.URGENT
    if facts.by != Role.GRID_WORKER or facts.kind not in VISIBLE_KINDS or is_urgent:
        return
    if not _has_photo_or_video(facts.evidence):
        raise EvidenceMissing(missing="photo_or_video")


def photos_before_and_after(facts: GuardInput) -> None:
    """A repair in a public place has photos from before and after. Raises: EvidenceMissing."""
    if facts.category is None or not facts.category.photos:
        return
    if not _has_photo(facts.before):
        raise EvidenceMissing(missing="photo_before")
    if not _has_photo(facts.evidence):
        raise EvidenceMissing(missing="photo_after")


def resident_confirmed(facts: GuardInput) -> None:
    """The resident confirms that the matter is settled. Raises: NotConfirmed."""
    if not facts.confirmed:
        raise NotConfirmed


def category_known(facts: GuardInput) -> None:
    """The category is in force. Raises: UnknownCategory."""
    if facts.category is None:
        raise UnknownCategory


def small_matter(facts: GuardInput) -> None:
    """Cases of this category may be settled on the spot. Raises: NotSmall."""
    if facts.category is not None and not facts.category.small:
        raise NotSmall(category=facts.category.code)


def reporter_to_ask(facts: GuardInput) -> None:
    """The report is not anonymous, so the reporter can be asked. Raises: ReporterUnknown."""
    if facts.anonymous:
        raise ReporterUnknown


def another_case(facts: GuardInput) -> None:
    """The case is not being merged into itself. Raises: SameCase."""
    if facts.same_case:
        raise SameCase


def master_open(facts: GuardInput) -> None:
    """The main case, into which this case is merged, is open. Raises: MasterNotOpen."""
    if not facts.master_open:
        raise MasterNotOpen


def departments_known(facts: GuardInput) -> None:
    """The lead and the co-handlers exist. Raises: UnknownDepartment."""
    if facts.unknown_departments:
        raise UnknownDepartment(department=facts.unknown_departments[0])


def not_the_handler(facts: GuardInput) -> None:
    """The verifier has not handled the case. Raises: HandlerMayNotCheck."""
    if facts.account in facts.workers:
        raise HandlerMayNotCheck


def photo_if_visible(facts: GuardInput) -> None:
    """On site, an event or component has a photo of its condition. Raises: EvidenceMissing."""
    if facts.kind in VISIBLE_KINDS:
        photo_if_on_site(facts)


def photo_if_on_site(facts: GuardInput) -> None:
    """A check on site has a photo of the place. Raises: EvidenceMissing."""
    if facts.on_site and not _has_photo(facts.evidence):
        raise EvidenceMissing(missing="photo")


def within_file_limit(facts: GuardInput) -> None:
    """A case has at most 100 files. Raises: Invalid."""
    if facts.files > FILES_MAX:
        raise Invalid(field="evidence", reason="too_many")


def new_file(facts: GuardInput) -> None:
    """At least one file is new to the case. Raises: EvidenceMissing."""
    if not facts.evidence:
        raise EvidenceMissing(missing="file")


def since_the_check(facts: GuardInput) -> None:
    """The attempt to reach the reporter was made after the on-site check. Raises: Invalid."""
    begun, at = facts.waits_since, facts.occurred_at
    if begun is None or at is None or at < begun:
        raise Invalid("choose a time after the result was checked", field="at")


def enough_attempts(facts: GuardInput) -> None:
    """Three attempts to reach the reporter were made, at different times and on two days.

    Days are those of Asia/Shanghai. Raises: TooFewAttempts.
    """
    times = set(facts.attempts)
    if len(times) < ATTEMPTS or len(set(map(local_day, times))) < ATTEMPT_DAYS:
        raise TooFewAttempts(attempts=ATTEMPTS, days=ATTEMPT_DAYS)


def rated(facts: GuardInput) -> bool:
    """The case was closed with a rating."""
    return facts.closure is Closure.SATISFIED


def by_a_resident(facts: GuardInput) -> None:
    """The reporter is a resident, not a member of staff. Raises: Forbidden."""
    if not facts.is_resident:
        raise Forbidden("staff do not rate their own reports")


def valid_score(facts: GuardInput) -> None:
    """The score is 1 to 5. Raises: Invalid."""
    if not SCORE_MIN <= facts.score <= SCORE_MAX:
        raise Invalid(f"from {SCORE_MIN} to {SCORE_MAX}", field="score")


def closed_recently(facts: GuardInput) -> None:
    """The case was closed fifteen days ago at most. Raises: TooLateToReopen."""
    if facts.closed_at is None or facts.now - facts.closed_at > REOPENING_PERIOD:
        raise TooLateToReopen(days=REOPENING_PERIOD.days)


def timeline_complete(facts: GuardInput) -> None:
    """No entry is missing from the timeline to be sealed. Raises: EvidenceMissing."""
    if not facts.documents_present:
        raise EvidenceMissing(missing="documents")


def _has_photo(evidence: tuple[Evidence, ...]) -> bool:
    return any(each.kind is MediaKind.PHOTO for each in evidence)


def _has_photo_or_video(evidence: tuple[Evidence, ...]) -> bool:
    return any(each.kind in {MediaKind.PHOTO, MediaKind.VIDEO} for each in evidence)


def from_afar(facts: GuardInput) -> bool:
    """Return whether an event or component is checked from too far away, or from an unknown position."""
    if not facts.on_site or facts.kind not in VISIBLE_KINDS or facts.place is None:
        return False
    return facts.own_point is None or distance_m(facts.place, facts.own_point) > REACH_M


def within_reach(facts: GuardInput) -> None:
    """The grid worker is within 200 m of a located event or component, or gives a reason.

    Raises: EvidenceMissing, TooFarAway, TextTooShort, TextTooLong.
    """
    if not from_afar(facts):
        return
    if facts.afar_reason:
        check_length(facts.afar_reason)
    elif facts.own_point is None:
        raise EvidenceMissing(missing="point")
    else:
        raise TooFarAway(reach_m=REACH_M)


def public_matter(facts: GuardInput) -> None:
    """The case is an event or a component and is not confidential. Raises: NotFound."""
    if facts.kind not in VISIBLE_KINDS or facts.confidential:
        raise NotFound


def new_grid_known(facts: GuardInput) -> None:
    """The new grid, if any, exists. Raises: UnknownGrid."""
    if "grid" in facts.corrected and facts.grid is None:
        raise UnknownGrid


def place_changed(facts: GuardInput) -> None:
    """The point, the address or the grid changes. Raises: EvidenceMissing."""
    if not facts.corrected:
        raise EvidenceMissing(missing="place")

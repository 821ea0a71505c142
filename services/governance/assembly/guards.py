"""Guards for the steps of an assembly. Pure.

Each docstring states the condition that must hold; the guard raises a refusal otherwise.
"""

from datetime import datetime, timedelta

import msgspec

from chassis.local_time import get_day_start, to_local_day
from chassis.refusal import Conflict, IllegalTransition
from contracts.governance.views.assemblies import AssemblyState
from contracts.vocabulary import Role
from services.governance.assembly.assembly import AgendaPoint, Assembly, Objection
from services.governance.assembly.errors import (
    NotCounted,
    NotPassed,
    ObjectionNeeded,
    ObjectionUpheld,
    PointsOpen,
    TooLate,
)
from services.governance.errors import AlreadyResolved, NoticeTooShort, ObjectionsOpen, QuorumMissed, TooEarly
from services.governance.rule.deciding import decide_quorum
from services.governance.rule.rules import get_rule

_TO_APPRAISE = timedelta(days=30)


class GuardInput(msgspec.Struct, frozen=True, kw_only=True):
    """The values that guards inspect; each step fills in only the fields that it needs.

    `held_at` is the planned time of the assembly. `point` is the agenda point, and `objection` the objection,
    that the step concerns. `further` is true if the step adds work to an earlier dispatch.
    """

    by: Role
    now: datetime
    assembly: Assembly | None = None
    held_at: datetime | None = None
    notice_days: int = 0
    point: AgendaPoint | None = None
    objection: Objection | None = None
    further: bool = False

    @property
    def existing(self) -> Assembly:
        """The assembly, which exists for every step but the first."""
        assert self.assembly is not None, "only the first step has no assembly"
        return self.assembly


def require_timely_notice(facts: GuardInput) -> None:
    """The assembly is announced at least as many days ahead as its rule requires. Raises: NoticeTooShort."""
    assert facts.held_at is not None, "a notice says when"
    if facts.held_at <= facts.now or facts.held_at < facts.now + timedelta(days=facts.notice_days):
        raise NoticeTooShort(at_least=facts.notice_days, field="held_at")


def require_day_reached(facts: GuardInput) -> None:
    """Attendance is not recorded before the day of the assembly. Raises: TooEarly."""
    day_start = get_day_start(to_local_day(facts.existing.held_at))
    if facts.now < day_start:
        raise TooEarly(not_before=day_start.isoformat())


def require_start_time_reached(facts: GuardInput) -> None:
    """The assembly opens no earlier than announced. Raises: TooEarly."""
    if facts.now < facts.existing.held_at:
        raise TooEarly(not_before=facts.existing.held_at.isoformat())


def require_quorum(facts: GuardInput) -> None:
    """Attendance meets the quorum of the rule. Raises: QuorumMissed."""
    if facts.existing.present is None:
        raise QuorumMissed(decided_by="nobody was counted")
    outcome = decide_quorum(get_rule(facts.existing.rule), facts.existing.counted)
    if not outcome.valid:
        raise QuorumMissed(decided_by=outcome.decided_by)


def require_quorum_at_first_count(facts: GuardInput) -> None:
    """The quorum still holds when the first hands are counted. Raises: QuorumMissed."""
    if not facts.existing.has_voted:
        require_quorum(facts)


def require_nothing_counted(facts: GuardInput) -> None:
    """No hands have been counted yet. Raises: Conflict."""
    if facts.existing.has_voted:
        raise Conflict("hands have been counted; correct the number present together with the hands")


def require_point_uncounted(facts: GuardInput) -> None:
    """The hands for this point have not been counted yet. Raises: AlreadyResolved."""
    if facts.point is not None and facts.point.passed is not None:
        raise AlreadyResolved


def require_point_counted(facts: GuardInput) -> None:
    """The hands for the point have been counted. Raises: NotCounted."""
    if facts.point is None or facts.point.passed is None:
        raise NotCounted


def require_upheld_objection(facts: GuardInput) -> None:
    """The correction follows from an objection that was upheld. Raises: ObjectionNeeded."""
    if facts.objection is None or not facts.objection.upheld:
        raise ObjectionNeeded


def require_uncorrected_objection(facts: GuardInput) -> None:
    """An objection was upheld, and the counts have not been corrected since.

    Raises: ObjectionNeeded if there is no such objection.
    """
    if not facts.existing.uncorrected:
        raise ObjectionNeeded


def require_corrections_made(facts: GuardInput) -> None:
    """Every upheld objection has led to a correction of the counts. Raises: ObjectionUpheld."""
    if facts.existing.uncorrected:
        raise ObjectionUpheld


def require_all_points_counted(facts: GuardInput) -> None:
    """The hands for every point have been counted. Raises: PointsOpen."""
    missing = sum(each.passed is None for each in facts.existing.agenda)
    if missing:
        raise PointsOpen(points_open=missing)


def require_publication_over(facts: GuardInput) -> None:
    """The result has been published for as many days as the rule says. Raises: TooEarly."""
    until = facts.existing.certifiable_from
    if until is None or facts.now < until:
        raise TooEarly(not_before=until.isoformat() if until else None)


def require_publication_running(facts: GuardInput) -> None:
    """The publication period of the result has not ended. Raises: TooLate."""
    until = facts.existing.certifiable_from
    if until is None or facts.now >= until:
        raise TooLate


def require_objections_answered(facts: GuardInput) -> None:
    """Every objection has been answered. Raises: ObjectionsOpen."""
    unanswered = sum(each.answer is None for each in facts.existing.objections)
    if unanswered:
        raise ObjectionsOpen(objections_open=unanswered)


def require_staff_come_first(facts: GuardInput) -> None:
    """Staff record an appraisal only until supervisors or the district do, or the assembly is final.

    Raises: IllegalTransition, Conflict.
    """
    if facts.by not in (Role.COMMITTEE, Role.CLERK):
        return
    if facts.existing.state in (AssemblyState.CERTIFIED, AssemblyState.CANCELLED):
        raise IllegalTransition(facts.existing.state, "appraise")
    if any(each.by_district is not msgspec.UNSET for each in facts.existing.appraisals):
        raise Conflict("supervisors or the district have recorded this appraisal; ask them to correct it")


def require_held(facts: GuardInput) -> None:
    """The assembly was not cancelled before it had a result. Raises: Conflict."""
    if facts.existing.state is AssemblyState.CANCELLED and facts.existing.published_at is None:
        raise Conflict("this assembly was cancelled before it had a result; choose another")


def require_recent_if_supervisor(facts: GuardInput) -> None:
    """A supervisor records an appraisal within 30 days of the assembly. Raises: Conflict."""
    if facts.by is Role.RESIDENT and facts.now > facts.existing.met_at + _TO_APPRAISE:
        raise Conflict(
            "the assembly met more than 30 days ago; ask the district to record or correct its appraisal"
        )


def require_point_passed(facts: GuardInput) -> None:
    """The point has passed. Raises: NotPassed."""
    if facts.point is None or not facts.point.passed:
        raise NotPassed


def require_not_dispatched(facts: GuardInput) -> None:
    """Work is dispatched only once, unless it is marked as further work. Raises: AlreadyResolved."""
    if facts.point is not None and facts.point.dispatched and not facts.further:
        raise AlreadyResolved

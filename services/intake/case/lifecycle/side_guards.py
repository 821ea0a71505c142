"""Conditions of the steps beside the loop: privacy, publicity, urging and rulings. Pure."""

from chassis.refusal import Forbidden, Invalid
from contracts.intake.views.cases import KeptFor
from contracts.procedures import CaseAudience
from contracts.vocabulary import MediaKind, Role
from services.intake.case.lifecycle.guard_input import GuardInput
from services.intake.case.model.errors import (
    NoLiveDanger,
    NotOverdue,
    NotPublic,
    NotWithDepartment,
    UrgedToday,
)
from services.intake.case.model.states import UNRESOLVED, By


def is_not_confidential(facts: GuardInput) -> bool:
    """The case is not confidential."""
    return not facts.case.confidential


def require_confidential(facts: GuardInput) -> None:
    """The case is confidential. Raises: Invalid."""
    if not facts.case.confidential:
        raise Invalid("this case is not confidential")


def require_liftable_mark(facts: GuardInput) -> None:
    """The case is not a complaint, and a mark that the reporter set is lifted by the reporter.

    Raises: Forbidden.
    """
    if facts.case.is_complaint:
        raise Forbidden("a report of wrongdoing is always confidential")
    if facts.case.confidential_by is By.REPORTER and facts.by is not By.REPORTER:
        raise Forbidden("the reporter has asked for confidentiality; only the reporter can lift it")


def require_withheld_text(facts: GuardInput) -> None:
    """The case is confidential, or a danger that the community may not read. Raises: Invalid."""
    if not (facts.case.is_personal_danger or (facts.case.danger.is_active and facts.case.audience)):
        require_confidential(facts)


def is_releasable(facts: GuardInput) -> bool:
    """The case is not confidential, and has held text or an audience that a dispatcher may widen.

    An unread report is released by its classification instead.
    """
    case = facts.case
    if case.confidential or case.kept_for is KeptFor.CATEGORY:
        return False
    if case.kept_for is KeptFor.LATER_WORDS:
        return True
    is_from_hidden = case.privacy.inherited.audience is CaseAudience.HIDDEN
    return case.audience is not None and not (case.privacy.unread or is_from_hidden)


def has_accused(facts: GuardInput) -> bool:
    """The case is a complaint, or has inherited an accused role or department from another case."""
    inherited = facts.case.privacy.inherited
    return facts.case.is_complaint or bool(inherited.accused_role or inherited.accused_department)


def has_time_claim(facts: GuardInput) -> bool:
    """The result arrived long after the time at which the department says it did the work."""
    return facts.case.work.time_claim is not None


def require_public_listing(facts: GuardInput) -> None:
    """Anybody may know of the case. Raises: NotPublic."""
    if not facts.related.is_public:
        raise NotPublic


def has_photo(facts: GuardInput) -> bool:
    """The case has a photo, and is not an application."""
    return not facts.case.has_papers and any(each.kind is MediaKind.PHOTO for each in facts.case.documents)


def has_released_photo(facts: GuardInput) -> bool:
    """A photo of the case is public."""
    return facts.case.released_photo is not None


def require_unanswered(facts: GuardInput) -> None:
    """The case is open, and no department has answered it. Raises: NoLiveDanger."""
    if facts.case.state not in UNRESOLVED:
        raise NoLiveDanger


def require_somebody_to_urge(facts: GuardInput) -> None:
    """The case is overdue, or a dispatcher urges a department that is working on it.

    Raises: NotOverdue, NotWithDepartment.
    """
    if facts.by is By.DISPATCHER and not facts.related.is_with_department:
        raise NotWithDepartment
    if facts.by is not By.DISPATCHER and not facts.related.is_overdue:
        raise NotOverdue


def check_urging_limit(facts: GuardInput) -> None:
    """The caller has not urged the case today. Raises: UrgedToday."""
    if facts.actor.account in facts.case.work.list_urgers_on_day(facts.actor.now):
        raise UrgedToday


def has_urging_screen(facts: GuardInput) -> bool:
    """The caller urges in a staff role, or has the role of a resident or a grid worker."""
    is_follower = facts.by in {By.REPORTER, By.RESIDENT}
    return not (is_follower and facts.actor.roles.isdisjoint({Role.RESIDENT, Role.GRID_WORKER}))

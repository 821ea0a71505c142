"""Who may see a term of office, issue its invitations and confirm the end of a post. Pure."""

from datetime import date, timedelta

from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.registry.views.committees import InvitationWay
from contracts.vocabulary import Role
from services.registry.committees.committee import Committee, Holder, Supervisors, Term

# How long an election committee may print letters, and a winner may reclaim an account opened by one.
_LETTER_PERIOD = timedelta(days=30)
DISTRICT = (Role.DISPATCHER, Role.INSPECTOR)


def is_staff_of(principal: Principal, community: str) -> bool:
    """Return whether the caller works for the district, or for the community's committee or centre."""
    is_local = principal.has(Role.COMMITTEE, Role.CLERK) and community in principal.communities
    return is_local or principal.has(*DISTRICT)


def may_see(principal: Principal, committee: Committee, term: Term) -> bool:
    """Return whether the caller may read a term with its invitations and its handover."""
    concerned = {*term.presiding, *committee.supervising, *(each.person_id for each in term.holders)}
    return is_staff_of(principal, committee.community) or principal.account in concerned


def may_confirm_ending(principal: Principal, committee: Committee, holder: Holder) -> bool:
    """Return whether the caller may confirm that a committee member's post ends, as somebody has recorded.

    The member, a supervisor or the district may confirm it, but not whoever recorded it.
    """
    is_holder = principal.account == holder.account_id or (
        principal.is_in_person and principal.account == holder.person_id
    )
    is_recorded_by_other = holder.ending is not None and holder.ending.by != principal.account
    return is_recorded_by_other and (is_holder or _oversees(principal, committee))


def may_reject_ending(principal: Principal, committee: Committee, holder: Holder) -> bool:
    """Return whether the caller may reject the recorded end of a post, so that the member stays.

    A supervisor or the district may. If the post ends because the member failed an appraisal, nobody may: the
    appraisal has to be corrected instead.
    """
    ending = holder.ending
    return ending is not None and not ending.is_by_appraisal and _oversees(principal, committee)


def may_confirm_supervisors(principal: Principal, waiting: Supervisors) -> bool:
    """Return whether the caller may confirm new supervisors: district staff who did not record the list."""
    return principal.has(*DISTRICT) and principal.account != waiting.recorded_by


def _oversees(principal: Principal, committee: Committee) -> bool:
    """Return whether the caller is district staff, or one of the committee's supervisors in person."""
    return principal.has(*DISTRICT) or (principal.is_in_person and principal.account in committee.supervising)


def leads_handover(principal: Principal, committee: Committee, term: Term, *, today: date) -> bool:
    """Return whether the caller records a handover as a member of the election committee (article 25).

    Its members may do so from the result until 30 days after the winners took office. A member of the
    outgoing committee may not, since they would confirm their own handover.
    """
    is_coming = term == committee.coming
    outgoing = {each.person_id for _, each in committee.iter_posts()} if is_coming else term.outgoing
    presides = principal.is_in_person and principal.account in term.presiding
    is_in_time = is_coming or today <= term.first_day + _LETTER_PERIOD
    return presides and principal.account not in outgoing and is_in_time


def choose_invitation_way(
    principal: Principal, term: Term, holder: Holder, *, is_active: bool, today: date
) -> InvitationWay | None:
    """Return how the caller may issue an office holder's invitation, or None if they may not.

    An account that is already in use gets no invitation, with one exception. If the account was recently
    invited by letter, the office holder may collect a new invitation, because somebody else handled the
    letter and could have used it.
    """
    if principal.account == holder.person_id:
        may_collect = principal.is_in_person and (
            not is_active or _was_recently_invited_by_letter(holder, today)
        )
        return InvitationWay.COLLECTED if may_collect else None
    if is_active or principal.account in term.outgoing:
        return None
    presides = principal.is_in_person and principal.account in term.presiding
    is_district = principal.has(Role.DISPATCHER) and not principal.has(Role.COMMITTEE, Role.CLERK)
    may_print = is_district or (presides and today <= term.first_day + _LETTER_PERIOD)
    return InvitationWay.LETTER if may_print else None


def _was_recently_invited_by_letter(holder: Holder, today: date) -> bool:
    return any(
        each.way is InvitationWay.LETTER and today <= to_local_day(each.at) + _LETTER_PERIOD
        for each in holder.invitations[-1:]
    )

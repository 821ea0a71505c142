"""离任: one person records the end of an elected post, and it takes effect when a second confirms it."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden, NotFound
from contracts.registry.commands.committees import MAX_NOTE_LENGTH, DecideEndOfPost, EndPost
from contracts.registry.events import CommitteeNews
from contracts.registry.views.committees import CommitteeReceipt
from contracts.vocabulary import Role
from services.registry.accounts.account import Account
from services.registry.committees.authority import may_confirm_ending, may_reject_ending
from services.registry.committees.committee import Committee, Ending, Holder, Term, end_posts
from services.registry.committees.news import notify
from services.registry.committees.repository import Committees, find_committees_naming
from services.registry.committees.rights import has_lasting_seat
from services.registry.committees.succession import dismiss, end_rights
from services.wording import fit_text


def end_post(message: EndPost, uow: UnitOfWork) -> CommitteeReceipt:
    """登记离任: record that a member leaves. Raises: Forbidden, NotFound, Conflict, a text's length."""
    if not uow.principal.has(Role.DISPATCHER):
        raise Forbidden
    committee, term, holder = _lock_post(message, uow)
    if holder.ending is not None:
        raise Conflict("the end of this post is recorded already; it waits for a second person")
    reason = fit_text(message.reason, "reason", 2, MAX_NOTE_LENGTH)
    ending = Ending(at=uow.now, by=uow.principal.account, reason=reason)
    uow.store(Committees).write(add_ending(committee, term, holder, ending, uow))
    return CommitteeReceipt(community=committee.community)


def decide_end_of_post(message: DecideEndOfPost, uow: UnitOfWork) -> CommitteeReceipt:
    """确认离任: end a post as it was recorded, or drop that record. Raises: NotFound, Conflict, Forbidden."""
    committee, term, holder = _lock_post(message, uow)
    if holder.ending is None:
        raise Conflict("nothing waits to be confirmed for this post; reload the page")
    if message.confirmed:
        if not may_confirm_ending(uow.principal, committee, holder):
            raise Forbidden(
                "a second person confirms this; ask a supervisor or somebody else at the district"
            )
        committee = _confirm_ending(committee, term, holder, holder.ending, uow)
    else:
        if not may_reject_ending(uow.principal, committee, holder):
            raise Forbidden("you cannot reject this; ask the supervisors or the district to correct it")
        committee = drop_ending(committee, term, holder, holder.ending, uow)
    uow.store(Committees).write(committee)
    return CommitteeReceipt(community=committee.community)


def add_ending(
    committee: Committee, term: Term, holder: Holder, ending: Ending, uow: UnitOfWork
) -> Committee:
    """Record the end of a post, and tell those who can confirm it."""
    notify(
        CommitteeNews.MEMBER_LEAVING, term.election_id, _list_holder_and_supervisors(committee, holder), uow
    )
    return committee.replace_term(term.replace_holder(replace(holder, endings=(*holder.endings, ending))))


def drop_ending(
    committee: Committee, term: Term, holder: Holder, ending: Ending, uow: UnitOfWork
) -> Committee:
    """Drop the recorded end of a post, and tell those who were asked to confirm it."""
    notify(CommitteeNews.MEMBER_STAYS, term.election_id, _list_holder_and_supervisors(committee, holder), uow)
    return committee.replace_term(term.replace_holder(_remove_ending(holder, ending)))


def refuse_loss_of_seat(before: Account, after: Account, uow: UnitOfWork) -> None:
    """Refuse a change of an account that would put an elected member out of office. Raises: Conflict."""
    today = to_local_day(uow.now)
    for committee in find_committees_naming(uow.connection, before.account_id):
        had, keeps = (has_lasting_seat(each, committee.community, today) for each in (before, after))
        if had and not keeps and before.account_id in committee.list_accounts():
            raise Conflict(
                "this account holds an elected post; ask a dispatcher to record the departure first"
            )


def _confirm_ending(
    committee: Committee, term: Term, holder: Holder, ending: Ending, uow: UnitOfWork
) -> Committee:
    """End a member's post and rights, and tell them. A failed appraisal makes it a dismissal."""
    holder = _remove_ending(holder, ending)
    committee = committee.replace_term(term.replace_holder(holder))
    if ending.is_by_appraisal:
        return dismiss(committee, term, holder, uow, reason=ending.reason, news=CommitteeNews.MEMBER_FAILED)
    end_rights([holder.account_id], committee.community, uow)
    notify(CommitteeNews.RIGHTS_ENDED, term.election_id, [holder.person_id], uow)
    return end_posts(committee, [holder], on=to_local_day(uow.now), reason=ending.reason)


def _remove_ending(holder: Holder, ending: Ending) -> Holder:
    return replace(holder, endings=tuple(each for each in holder.endings if each != ending))


def _list_holder_and_supervisors(committee: Committee, holder: Holder) -> tuple[UUID, ...]:
    return (holder.person_id, holder.account_id, *committee.supervising)


def _lock_post(message: EndPost | DecideEndOfPost, uow: UnitOfWork) -> tuple[Committee, Term, Holder]:
    """Lock and return a post that has not ended. Raises: NotFound."""
    committee, term = uow.store(Committees).lock_by_election(message.election_id)
    holder = term.find_holder(message.person_id)
    if holder is None or holder.ended_on is not None:
        raise NotFound
    return committee, term, holder


COMMANDS: tuple[CommandRoute, ...] = (
    command(EndPost, end_post),
    command(DecideEndOfPost, decide_end_of_post),
)

"""Query handlers for terms of office and the invitations of their members."""

from msgspec import UNSET
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal, require_account_id
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Forbidden, NotFound
from contracts.registry.events import CommitteeNews
from contracts.registry.queries.committees import (
    GetOwnOffices,
    GetTerm,
    IssueOfficeInvitation,
    ListOfficeHolders,
    ListTerms,
)
from contracts.registry.views.committees import (
    CommitteeTerms,
    InvitationWay,
    OfficeHolder,
    OfficeInvitation,
    OwnOffices,
    PostView,
    TermView,
)
from services.registry.accounts import invitation_repository
from services.registry.accounts.invitations import replace_invitation, revoke_access
from services.registry.accounts.passwords import get_password_hasher
from services.registry.care.party.authority import find_secretary_scope
from services.registry.committees import repository
from services.registry.committees.authority import is_staff_of, may_see
from services.registry.committees.committee import IssuedInvitation
from services.registry.committees.news import notify
from services.registry.committees.reads import Incumbents, list_departed_supervisors, list_waiting_supervisors
from services.registry.committees.repository import Committees


def get_term(database: Database, principal: Principal, query: GetTerm) -> TermView:
    """Return the term that an election began. Raises: NotFound, Forbidden."""
    with database.snapshot() as connection:
        committee, found = repository.find_term(connection, query.election_id)
        if not may_see(principal, committee, found):
            raise Forbidden
        return Incumbents(connection, [committee]).build_term_view(committee, found, principal)


def list_terms(database: Database, principal: Principal, _query: ListTerms) -> CommitteeTerms:
    """Return the terms of the sitting committees that the caller works for or oversees."""
    with database.snapshot() as connection:
        found = [
            each for each in repository.list_committees(connection) if is_staff_of(principal, each.community)
        ]
        incumbents = Incumbents(connection, found)
        departed = list_departed_supervisors(connection, found, incumbents)
        waiting = list_waiting_supervisors(connection, found, principal)
    views = [
        incumbents.build_term_view(committee, each, principal)
        for committee in filter(incumbents.community_exists, found)
        for each in reversed(committee.current)
    ]
    return CommitteeTerms(
        items=tuple(sorted(views, key=lambda each: each.first_day, reverse=True)),
        departed_supervisors=departed or UNSET,
        waiting_supervisors=waiting or UNSET,
    )


def list_office_holders(
    database: Database, _principal: Principal, query: ListOfficeHolders
) -> tuple[OfficeHolder, ...]:
    """Return the members of a community's sitting committee, for a command that names them."""
    with database.snapshot() as connection:
        found = Committees.find(connection, [query.community]).get(query.community)
        return () if found is None else Incumbents(connection, [found]).list_holders(found)


def list_own_offices(database: Database, principal: Principal, _query: GetOwnOffices) -> OwnOffices:
    """Return what the caller can do as an election winner, election committee member or supervisor.

    Staff learn only whether they are a Party secretary.
    """
    person_id = require_account_id(principal)
    with database.snapshot() as connection:
        if any(find_secretary_scope(connection, principal)):
            return OwnOffices(terms=(), supervised=(), is_secretary=True)
        found = repository.find_committees_naming(connection, person_id)
        if not found:
            return OwnOffices(terms=(), supervised=())
        incumbents = Incumbents(connection, found)
    existing = list(filter(incumbents.community_exists, found))
    views = (
        incumbents.build_term_view(committee, each, principal)
        for committee in existing
        for each in committee.current
    )
    return OwnOffices(
        terms=tuple(
            each for each in views if any(map(_waits_for_caller, each.posts)) or _has_items_to_record(each)
        ),
        supervised=tuple(each.community for each in existing if person_id in each.supervising),
    )


def _has_items_to_record(term: TermView) -> bool:
    """Return whether the caller may record a handover that is unfinished."""
    handover = term.handover
    return handover is not None and handover.may_record and not all(each.received for each in handover.items)


def _waits_for_caller(post: PostView) -> bool:
    """Return whether a serving post's account is inactive, and the caller holds the post or may invite."""
    return post.is_serving and not post.is_active and (post.is_yours or post.invite_by is not None)


def issue_invitation(database: Database, context: Context, query: IssueOfficeInvitation) -> OfficeInvitation:
    """Issue a winner's invitation. If the caller is somebody else, the winner is notified.

    Raises: NotFound, Forbidden.
    """
    principal, lost = context.require_principal(), get_password_hasher().get_unknown_hash()
    with database.writing(context) as uow:
        committee, found = uow.store(Committees).lock_by_election(query.election_id)
        holder = found.find_holder(query.person_id)
        if holder is None or not may_see(principal, committee, found):
            raise NotFound
        # The account must not come into use between the check and the new invitation.
        invitation_repository.lock(uow.connection, [holder.account_id])
        post = Incumbents(uow.connection, [committee]).build_post_view(committee, found, holder, principal)
        way = _require_invitation_way(post)
        account, login = revoke_access(
            holder.account_id, uow, unknown_hash=lost, remove_second_factor=post.is_active
        )
        link, expires_at = replace_invitation(account, uow, login=login, site=query.site)
        issued = IssuedInvitation(at=uow.now, way=way, by=require_account_id(principal))
        invited = replace(holder, invitations=(*holder.invitations, issued))
        uow.store(Committees).write(committee.replace_term(found.replace_holder(invited)))
        if way is InvitationWay.LETTER:
            notify(CommitteeNews.LETTER_PRINTED, found.election_id, [holder.person_id], uow)
    assert link is not None, "only an e-mail withholds the link"
    return OfficeInvitation(account_id=account.account_id, login=login, link=link, expires_at=expires_at)


def _require_invitation_way(post: PostView) -> InvitationWay:
    """Return the way in which the caller may issue a post's invitation: in person or as a letter.

    Raises: Forbidden.
    """
    if post.invite_by is not None:
        return post.invite_by
    if not post.is_serving:
        raise Forbidden("this post has ended, so its account needs no invitation")
    if post.is_active:
        raise Forbidden("this account is in use; the district's operator resets a lost password")
    raise Forbidden(
        "collect the invitation with your own confirmed phone, or ask the election committee for a letter"
    )


QUERIES = (
    answer(GetTerm, get_term),
    answer(ListTerms, list_terms),
    answer(ListOfficeHolders, list_office_holders),
    answer(GetOwnOffices, list_own_offices),
    answer_in_context(IssueOfficeInvitation, issue_invitation),
)

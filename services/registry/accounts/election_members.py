"""Records the members of election committees, and gives them passwords while they serve.

A member must be able to sign in without text messages, with a secret that the community's staff never see.
"""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.events import EventRoute, on
from chassis.processing.queries import answer_in_context
from chassis.refusal import Forbidden, NotFound
from contracts.governance.events import ElectionCommitteeChanged
from contracts.registry.queries.electors import InviteMember
from contracts.registry.views.electors import MemberInvitation
from contracts.registry.views.sessions import SignOutCause
from contracts.vocabulary import Role
from services.registry.accounts import invitation_repository, second_factor_repository
from services.registry.accounts.codes.queries import refresh_account
from services.registry.accounts.invitations import replace_invitation
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.qr import render_qr_code
from services.registry.accounts.repository import AccountStore, Credential, CredentialStore
from services.registry.accounts.sessions.repository import list_eligibilities
from services.registry.accounts.staffing.logins import make_login
from services.registry.residents.electors.committee import Committee, apply_change
from services.registry.residents.electors.repository import Committees
from services.registry.residents.people.handlers import get_today
from services.registry.residents.people.persistence import queue_account_review
from services.registry.residents.people.person import Person
from services.registry.residents.people.repository import PersonStore, log_reveal

# 选委. The logins that are made for staff have no dot, so the two never compete.
_PREFIX = "xw."
# The reason in the log of disclosures, which the person can read in their own data.
INVITATION, _REASON = "invitation", "选举委员会成员设置密码 a password for a member of an election committee"
_TAKEN = sa.text("SELECT login FROM credential WHERE login ^@ :prefix")
_REMOVE = sa.text("DELETE FROM credential WHERE account_id = ANY(:ids) AND of_member RETURNING account_id")


def update_committee(event: ElectionCommitteeChanged, uow: UnitOfWork) -> None:
    """Record the members of an election committee, and remove the passwords of those who have left."""
    committees = uow.store(Committees)
    before = committees.get(event.election_id)
    committees.put(event.election_id, apply_change(before, event))
    left = {each.person_id for each in before.members} - set(event.members) if before else set()
    _remove_logins(uow.connection, left)


def invite_member(database: Database, context: Context, query: InviteMember) -> MemberInvitation:
    """Create and return an invitation link with which a committee member sets a password.

    Raises: Forbidden, NotFound.
    """
    lost = get_password_hasher().get_unknown_hash()
    with database.writing(context) as uow:
        person = _load_member(query, uow)
        refresh_account(person, uow)
        login = _reset_login(person, lost, uow)
        # The invitation refers to the account.
        uow.keep()
        uow.flush()
        account = uow.store(AccountStore).get(person.person_id)
        assert account is not None, "it was just saved"
        link, expires_at = replace_invitation(account.value, uow, login=login, site=query.site)
        assert link is not None, "it was not e-mailed"
        caller = uow.principal.subject
        log_reveal(
            uow.connection,
            person_id=person.person_id,
            revealed_to=caller,
            fields=[INVITATION],
            reason=_REASON,
        )
    return MemberInvitation(login=login, link=link, qr=render_qr_code(link), expires_at=expires_at)


def _load_member(query: InviteMember, uow: UnitOfWork) -> Person:
    """Lock the committee, and load the member to invite. Raises: Forbidden, NotFound."""
    committee = Committees.find(uow.connection, [query.election_id], lock="FOR UPDATE").get(query.election_id)
    _require_outside_dispatcher(uow.principal, committee)
    is_member = committee is not None and committee.find_member(query.person_id) is not None
    person = uow.store(PersonStore).get(query.person_id) if is_member else None
    standings = list_eligibilities(uow.connection, [query.person_id], on=get_today(uow))
    if person is None or not any(each.may_sign_in for each in standings):
        raise NotFound("this person is not on the election committee now; reload the page")
    return person


def _require_outside_dispatcher(principal: Principal, committee: Committee | None) -> None:
    """Check that the caller is a dispatcher who does not work in the committee's community."""
    works_there = committee is not None and committee.community in principal.communities
    if works_there or not principal.has(Role.DISPATCHER):
        raise Forbidden("ask somebody at the district centre who does not work in this community")


def _reset_login(person: Person, password_hash: str, uow: UnitOfWork) -> str:
    """Create or reset a member's credential with an unknown password, and return the login.

    A reset also removes the second factor and ends the member's sessions.
    """
    login = invitation_repository.set_password(uow.connection, person.person_id, password_hash)
    if login is not None:
        second_factor_repository.remove(uow.connection, person.person_id)
        queue_account_review(person.person_id, uow, cause=SignOutCause.REQUESTED)
        return login
    taken = {each.removeprefix(_PREFIX) for each in uow.connection.scalars(_TAKEN, {"prefix": _PREFIX})}
    login = _PREFIX + make_login(person.name, taken)
    uow.store(CredentialStore).put(login, Credential(person.person_id, password_hash, of_member=True))
    return login


def _remove_logins(connection: Connection, person_ids: set[UUID]) -> None:
    for each in connection.scalars(_REMOVE, {"ids": list(person_ids)}).all():
        invitation_repository.withdraw(connection, each)
        second_factor_repository.remove(connection, each)


EVENTS: tuple[EventRoute, ...] = (
    on(ElectionCommitteeChanged, update_committee, loads=((Committees, lambda event: event.election_id),)),
)
QUERIES = (answer_in_context(InviteMember, invite_member),)

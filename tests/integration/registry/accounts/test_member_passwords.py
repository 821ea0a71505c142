"""Passwords for the members of an election committee."""

from uuid import UUID, uuid4

import pytest

from chassis.data.engine import Database
from chassis.principal import Principal, get_system_principal
from chassis.refusal import Forbidden, NotFound
from contracts.registry.queries.accounts import AcceptInvitation, CheckPassword, IssueInvitation
from contracts.registry.queries.electors import InviteMember
from contracts.registry.queries.sessions import GetSessionStatus
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.electors import MemberInvitation
from contracts.vocabulary import Role
from services.registry.accounts import invitations, staff_reads
from services.registry.accounts.election_members import invite_member
from services.registry.accounts.errors import WrongCredentials, WrongInvitation
from services.registry.accounts.queries import check_password
from services.registry.accounts.sessions.queries import get_session_status
from services.registry.privacy.deletion import delete_person
from tests.integration.registry.electing import DISTRICT, Election, by, resident
from tests.integration.registry.residents.test_rolls import CLERK, HOME, NEXT_DOOR, settle
from tests.support.messages import rows

PASSWORD, SITE = "river lantern walnut", "https://qiaotou.example"
ANYBODY = by(get_system_principal())


def invite(election: Election, person_id: UUID, who: Principal = DISTRICT) -> MemberInvitation:
    query = InviteMember(election_id=election.id, person_id=person_id, site=SITE)
    return invite_member(election.database, by(who), query)


def accept(database: Database, invitation: MemberInvitation) -> None:
    token = invitation.link.partition("#")[2]
    invitations.accept(database, ANYBODY, AcceptInvitation(token=token, password=PASSWORD))


def sign_in(database: Database, login: str) -> AccountView:
    return check_password(database, ANYBODY, CheckPassword(login=login, password=PASSWORD))


def is_signed_in(database: Database, account: AccountView) -> bool:
    query = GetSessionStatus(last_sign_out=account.last_sign_out)
    return get_session_status(database, resident(account.account_id), query).end is None


def test_a_member_signs_in_to_their_own_account_by_password_until_they_leave(estate: Database) -> None:
    chair, namesake = settle(estate, HOME, NEXT_DOOR, name="王小花")
    election = Election(estate, chair)
    election.seat(chair, namesake)
    first, unused = invite(election, chair), invite(election, namesake)
    assert (first.login, unused.login) == ("xw.wangxiaohua", "xw.wangxiaohua2")
    accept(estate, first)
    account = sign_in(estate, first.login)
    assert (account.account_id, account.roles, account.community) == (chair, ("resident",), "c02")
    assert rows(estate, "SELECT DISTINCT revealed_to, fields FROM reveal") == [
        (DISTRICT.subject, ["invitation"])
    ]
    election.seat()
    with pytest.raises(WrongCredentials):
        sign_in(estate, first.login)
    with pytest.raises(WrongInvitation):
        accept(estate, unused)


def test_a_second_invitation_ends_the_first_password_and_its_sessions(estate: Database) -> None:
    (chair,) = settle(estate, HOME)
    election = Election(estate, chair)
    accept(estate, first := invite(election, chair))
    earlier = sign_in(estate, first.login)
    second = invite(election, chair)
    with pytest.raises(WrongCredentials):
        sign_in(estate, first.login)
    accept(estate, second)
    assert not is_signed_in(estate, earlier)
    assert is_signed_in(estate, sign_in(estate, first.login))


def test_only_the_district_invites_and_only_members(estate: Database) -> None:
    chair, neighbour = settle(estate, HOME, NEXT_DOOR)
    election = Election(estate, chair)
    both = Principal(subject=str(uuid4()), roles=DISTRICT.roles | CLERK.roles, scope=CLERK.scope)
    for who in (CLERK, both, election.chair):
        with pytest.raises(Forbidden):
            invite(election, chair, who)
    with pytest.raises(NotFound):
        invite(election, neighbour)


def test_a_members_login_is_no_staff_account_and_is_deleted_with_the_person(estate: Database) -> None:
    (chair,) = settle(estate, HOME)
    invite(Election(estate, chair), chair)
    operator = Principal(subject=str(uuid4()), roles=frozenset({Role.OPERATOR}))
    with pytest.raises(NotFound):
        invitations.issue(estate, by(operator), IssueInvitation(account_id=chair, site=SITE))
    with estate.writing(ANYBODY) as uow:
        assert [
            *staff_reads.list_members(uow.connection),
            *staff_reads.list_open_accounts(uow.connection),
        ] == []
        delete_person(uow, chair, at=uow.now)
    assert rows(estate, "SELECT account_id FROM credential UNION SELECT account_id FROM invitation") == []

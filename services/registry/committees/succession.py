"""就职与离任: puts winners in office with their accounts, and ends the rights of those who leave."""

from collections.abc import Iterable
from typing import NamedTuple
from uuid import UUID, uuid4

from msgspec import UNSET
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.events import EventRoute, on
from contracts.governance.events import CommitteeElected, ElectedMember, MemberRecalled
from contracts.registry.events import CommitteeNews
from contracts.registry.views.accounts import AccountAction
from services.registry.accounts import staff_reads
from services.registry.accounts.account import Account
from services.registry.accounts.handlers import define_account
from services.registry.accounts.history import record
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.repository import AccountStore, CredentialStore
from services.registry.accounts.staff_handlers import open_invited
from services.registry.accounts.staffing.logins import make_login
from services.registry.committees import repository
from services.registry.committees.committee import (
    Committee,
    Holder,
    Term,
    begin_term,
    end_posts,
    find_displaced_posts,
)
from services.registry.committees.news import (
    end_former_supervisors,
    notify,
    notify_of_lost_member,
    remove_supervisors,
)
from services.registry.committees.reads import load_names
from services.registry.committees.repository import Committees
from services.registry.committees.rights import grant_seat, revoke_seat
from services.registry.residents.electors.electorate import load_election_electorate

_RECALLED = "已被罢免 Recalled"


class _Names(NamedTuple):
    """A winner's name, both plain and with the detail that distinguishes them from a namesake."""

    plain: str
    published: str


class _TakenLogins:
    """The logins in use, with those that this transaction has given out."""

    def __init__(self, uow: UnitOfWork) -> None:
        self._credentials = uow.store(CredentialStore)

    def __contains__(self, login: object) -> bool:
        return self._credentials.get(str(login)) is not None


def install_committee(event: CommitteeElected, uow: UnitOfWork) -> None:
    """就职: give the winners their posts and accounts, and end the rights of the members they replace.

    Winners who have died or were deleted since the election are left out. If no winner remains, the old
    committee stays in office.
    """
    committee = uow.store(Committees).lock_by_community(event.community)
    if committee.find_term(event.election_id) in committee.terms:
        return
    names = _load_winner_names(event, uow)
    winners = [
        _seat_winner(each, names[each.person_id], committee, uow)
        for each in event.members
        if each.person_id in names
    ]
    if not winners:
        event = replace(event, is_by_election=True, result_on=UNSET)
    leaving = _find_replaced_accounts(committee, winners, uow, is_by_election=event.is_by_election)
    outgoing = end_rights(leaving, event.community, uow)
    changed = begin_term(committee, event, winners, outgoing=outgoing)
    uow.store(Committees).write(remove_supervisors(end_former_supervisors(changed, uow), names, uow))
    _announce(event.election_id, winners, outgoing, uow)


def _load_winner_names(event: CommitteeElected, uow: UnitOfWork) -> dict[UUID, _Names]:
    """Return the names of the winners who are on record and alive."""
    living = load_names(uow.connection, [each.person_id for each in event.members])
    electorate = load_election_electorate(
        uow.connection, event.election_id, event.community, day=event.first_day
    )
    published = electorate.build_published_names()
    return {key: _Names(name, published.get(key, name)) for key, name in living.items()}


def _seat_winner(member: ElectedMember, name: _Names, committee: Committee, uow: UnitOfWork) -> Holder:
    """Give a winner the committee's role: in the account that they still use, or else in a new one."""
    today = to_local_day(uow.now)
    kept = _find_active_account(member.person_id, committee, uow)
    account = kept or Account(account_id=uuid4(), display_name=name.published, roles=())
    seated = grant_seat(account, committee.community, today)
    if kept is None:
        login = make_login(name.plain, _TakenLogins(uow))
        open_invited(seated, uow, login=login, unknown_hash=get_password_hasher().get_unknown_hash())
    else:
        save_change(seated, uow)
    return Holder(
        person_id=member.person_id, post=member.post, account_id=account.account_id, account_kept=bool(kept)
    )


def _find_active_account(person_id: UUID, committee: Committee, uow: UnitOfWork) -> Account | None:
    """Return a person's account from an earlier election, if it still has a role."""
    earlier = [each.account_id for term in committee.terms if (each := term.find_holder(person_id))]
    known = uow.store(AccountStore).get(earlier[-1]) if earlier else None
    return known.value if known and known.value.as_of(to_local_day(uow.now)).roles else None


def _find_replaced_accounts(
    committee: Committee, winners: list[Holder], uow: UnitOfWork, *, is_by_election: bool
) -> set[UUID]:
    """Return the accounts that lose their seat. After a full election, every account but a winner's does."""
    found = {
        each.account_id for each in find_displaced_posts(committee, winners, is_by_election=is_by_election)
    }
    if not is_by_election:
        today = to_local_day(uow.now)
        staff = staff_reads.list_open_accounts(uow.connection)
        found.update(
            each.account_id for each in staff if revoke_seat(each, committee.community, today) != each
        )
    return found - {each.account_id for each in winners}


def end_rights(account_ids: Iterable[UUID], community: str, uow: UnitOfWork) -> list[UUID]:
    """End these accounts' seats in a community; return the accounts that had one."""
    accounts = uow.store(AccountStore)
    today = to_local_day(uow.now)
    ended = []
    for account_id in sorted(account_ids):
        known = accounts.get(account_id)
        if known is not None and save_change(revoke_seat(known.value, community, today), uow):
            ended.append(account_id)
    return ended


def save_change(account: Account, uow: UnitOfWork) -> bool:
    """Save an account and record the change in its history; return whether it has changed."""
    is_changed = define_account(account, uow)
    if is_changed:
        record(uow, account.account_id, AccountAction.CHANGED, appointments=account.appointments)
    return is_changed


def _announce(election_id: UUID, winners: list[Holder], outgoing: list[UUID], uow: UnitOfWork) -> None:
    """Notify the winners and those who leave office, and publish the election's outcome."""
    recipients = {
        CommitteeNews.ELECTED: [each.person_id for each in winners if not each.account_kept],
        CommitteeNews.RE_ELECTED: [each.person_id for each in winners if each.account_kept],
        CommitteeNews.RIGHTS_ENDED: outgoing,
    }
    for news, persons in recipients.items():
        if persons:
            notify(news, election_id, persons, uow)
    notify(CommitteeNews.TOOK_OFFICE if winners else CommitteeNews.NO_WINNERS, election_id, (), uow)


def end_recalled_post(event: MemberRecalled, uow: UnitOfWork) -> None:
    """罢免: end the post of a recalled member, unless it has ended already (article 20)."""
    committee, term = uow.store(Committees).lock_by_election(event.election_id)
    holder = term.find_holder(event.person_id)
    if holder is None or term not in committee.sitting:
        return
    if holder.ended_on is None:
        committee = dismiss(
            committee, term, holder, uow, reason=_RECALLED, news=CommitteeNews.MEMBER_RECALLED
        )
    else:
        # A post that ended by a death or an appraisal must not come back if that is corrected.
        committee = committee.replace_term(term.replace_holder(replace(holder, ended_for=_RECALLED)))
    uow.store(Committees).write(committee)


def dismiss(
    committee: Committee, term: Term, holder: Holder, uow: UnitOfWork, *, reason: str, news: CommitteeNews
) -> Committee:
    """End a post and its rights, and tell the member, the other members and the district."""
    end_rights([holder.account_id], committee.community, uow)
    ended = end_posts(committee, [holder], on=to_local_day(uow.now), reason=reason)
    notify(news, term.election_id, (holder.person_id, *ended.list_accounts()), uow)
    return ended


def reinstate(committee: Committee, term: Term, holder: Holder, uow: UnitOfWork) -> Committee:
    """Give back a post that was ended by mistake, unless an election has been held since."""
    latest = committee.terms[-1]
    if holder.ended_on is None or (
        latest.election_id != term.election_id and latest.first_day >= holder.ended_on
    ):
        return committee
    known = uow.store(AccountStore).get(holder.account_id)
    if known is not None and known.value.closed_at is None:
        save_change(grant_seat(known.value, committee.community, to_local_day(uow.now)), uow)
    resumed = term.replace_holder(replace(holder, ended_on=None, ended_for=None))
    return replace(committee.replace_term(resumed), revision=committee.revision + 1)


def remove_person(person_id: UUID, uow: UnitOfWork, *, name: str) -> None:
    """End the committee posts of a deleted person, and close their committee accounts.

    The display name of each closed account is replaced by `name`.
    """
    store = uow.store(Committees)
    today = to_local_day(uow.now)
    for found in repository.find_committees_naming(uow.connection, person_id):
        committee = store.lock_by_community(found.community)
        notify_of_lost_member(committee, person_id, uow)
        held = [each for term in committee.terms if (each := term.find_holder(person_id))]
        for account_id in sorted({each.account_id for each in held}):
            _close_account(account_id, committee.community, uow, name=name)
        ended = end_posts(committee, [each for each in held if each.ended_on is None], on=today)
        store.write(remove_supervisors(ended, [person_id], uow))


def _close_account(account_id: UUID, community: str, uow: UnitOfWork, *, name: str) -> None:
    """End an account's committee seat and, if the account has no other role, close and anonymise it.

    The display name is replaced by `name`, and the login is replaced too.
    """
    end_rights([account_id], community, uow)
    known = uow.store(AccountStore).get(account_id)
    if known is not None and not known.value.roles:
        define_account(
            replace(known.value, display_name=name, closed_at=known.value.closed_at or uow.now), uow
        )
        repository.anonymise_login(uow.connection, account_id)


EVENTS: tuple[EventRoute, ...] = (
    on(CommitteeElected, install_committee),
    on(MemberRecalled, end_recalled_post),
)

"""Ends the offers of Party members who have died or left, and the posts of secretaries who have left."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.changes import Change
from contracts.envelope import uuid7
from contracts.registry.events import PartyNews, PartyTold
from services.registry.accounts.account import find_unit
from services.registry.accounts.repository import AccountStore
from services.registry.care.party.repository import list_secretaries
from services.registry.care.rounds.following import find_present_home
from services.registry.hooks import PersonChange

# A death or a move sets `ended_at` and leaves the state, so that the offer can resume where it was.
_SUSPEND = sa.text("""
UPDATE party_offer SET ended_at = :now
WHERE person_id = :id AND ended_at IS NULL AND community IS DISTINCT FROM :community
RETURNING offer_id, community
""")
_RESUME = sa.text("""
UPDATE party_offer SET ended_at = NULL, community = :community
WHERE person_id = :id AND ended_at IS NOT NULL AND state <> 'ended' RETURNING offer_id, community
""")
_END = sa.text("UPDATE party_offer SET state = 'ended' WHERE person_id = :id AND ended_at IS NOT NULL")
_OPEN = sa.text("SELECT offer_id, community FROM party_offer WHERE person_id = :id AND ended_at IS NULL")
_MEMBERS = sa.text("SELECT person_id FROM party_offer WHERE person_id = ANY(:ids) AND state <> 'ended'")
_RELEASE = sa.text("DELETE FROM party_secretary WHERE organisation = :unit AND account_id = :id")


def apply_person_changes(changes: Sequence[PersonChange], uow: UnitOfWork) -> None:
    """End the offers of members who have died or left the community, and resume them if that is undone."""
    members = set(uow.connection.scalars(_MEMBERS, {"ids": [each.person_id for each in changes]}))
    for each in changes:
        if each.person_id not in members:
            continue
        home = find_present_home(each)
        params = {"id": each.person_id, "now": uow.now, "community": home and home.community}
        if not each.is_undoing:
            # Only the latest change can be undone.
            uow.connection.execute(_END, params)
        if each.change is not Change.MOVE_IN_COMMUNITY:
            if each.is_undoing and home is not None:
                _tell_secretaries(PartyNews.OFFER_RESUMED, _RESUME, params, uow)
            _tell_secretaries(PartyNews.OFFER_ENDED, _SUSPEND, params, uow)


def report_deleted(person_id: UUID, uow: UnitOfWork) -> None:
    """Tell the secretaries that the open offers of a person are deleted with them."""
    _tell_secretaries(PartyNews.OFFER_ENDED, _OPEN, {"id": person_id}, uow)


def report_dissolved(communities: Collection[str], uow: UnitOfWork) -> None:
    """Tell the secretaries of dissolved communities that their posts end."""
    for unit, account_id in list_secretaries(uow.connection).items():
        if unit in communities:
            _notify(PartyNews.SECRETARY_DISSOLVED, account_id, [account_id], uow)


def release_left_secretaries(database: Database) -> None:
    """End the posts of secretaries who no longer work for their unit, and ask the district for new ones."""
    with database.reading() as connection:
        if not _find_left_secretaries(connection):
            return
    with database.writing(Context.for_system()) as uow:
        for unit, account_id in _find_left_secretaries(uow.connection).items():
            if uow.connection.execute(_RELEASE, {"unit": unit, "id": account_id}).rowcount:
                _notify(PartyNews.SECRETARY_LEFT, account_id, (), uow)


def _find_left_secretaries(connection: sa.Connection) -> dict[str, UUID]:
    named = list_secretaries(connection)
    if not named:
        return {}
    accounts = AccountStore.find(connection, set(named.values()))
    today = to_local_day(cell_now(connection))
    return {
        unit: key
        for unit, key in named.items()
        if key not in accounts or find_unit(accounts[key].value, today) != unit
    }


def _tell_secretaries(
    news: PartyNews, statement: sa.TextClause, params: Mapping[str, object], uow: UnitOfWork
) -> None:
    """Run a statement that returns offers, and tell the secretary of each offer's community."""
    offers = uow.connection.execute(statement, params).all()
    named = list_secretaries(uow.connection) if offers else {}
    for offer_id, community in offers:
        if community in named:
            _notify(news, offer_id, [named[community]], uow)


def _notify(news: PartyNews, about: UUID, secretaries: Iterable[UUID], uow: UnitOfWork) -> None:
    subject = f"party-news:{uuid7()}"
    event = PartyTold(news=news, about=about, secretaries=tuple(secretaries), at=uow.now)
    uow.outbox.event(event, subject=subject, sequence=1, ordering_key=subject)

"""Event handlers for reorganisations, and the query that previews their effects."""

from collections import Counter
from typing import Any
from uuid import UUID

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import get_day_start
from chassis.principal import Principal
from chassis.processing.events import EventRoute, on
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.governance.queries import GetCivicEffects
from contracts.governance.views.funds import CivicEffects, FundsChange
from contracts.registry.events import ReorganisationInForce, RepresentativesElected
from contracts.vocabulary import Role
from services.governance.concerned import reorganise_place
from services.governance.consultation.repository import Consultations
from services.governance.ledger import repository as ledger_repository
from services.governance.ledger.ledger import Transfer, apply_transfers
from services.governance.ledger.repository import Ledger
from services.governance.reference import reorganisations
from services.governance.reorganisation import heirs
from services.governance.reorganisation.stranded import report_stranded
from services.governance.reorganisation.transfers import plan_transfers
from services.governance.small_hearing.repository import SmallHearings


def apply_reorganisation(event: ReorganisationInForce, uow: UnitOfWork) -> None:
    """Move money, tasks and open decisions to their new communities."""
    ledger = uow.store(Ledger)
    ledger.lock()
    if not reorganisations.record_if_new(uow.connection, event.reorganisation_id):
        return
    undone = _list_reversible_transfers(
        uow.connection, event, ledger.list_transfers(event.undoes) if event.undoes else []
    )
    for each in plan_transfers(
        event, ledger.read_balances(_list_affected_holders(event, undone)), undone=undone
    ):
        ledger.append(each)
    heirs.move_to_heirs(uow.connection, event)
    reorganisations.record_changed_communities(uow.connection, event)
    _reorganise_places(event, uow)
    report_stranded(event, uow)


def _reorganise_places(event: ReorganisationInForce, uow: UnitOfWork) -> None:
    """Update the places of open consultations and small hearings, so that they cover the same households."""
    since = {"since": get_day_start(event.on)}
    kinds: tuple[tuple[TableStore[UUID, Any], str], ...] = (
        (uow.store(Consultations), "WHERE closes_at > %(since)s ORDER BY id FOR UPDATE"),
        (uow.store(SmallHearings), "WHERE state = 'announced' ORDER BY id FOR UPDATE"),
    )
    for store, clause in kinds:
        for locked in store.lock_where(clause, since):
            matter = store.get(locked.id) or locked
            places = tuple(reorganise_place(each, event) for each in matter.places)
            store.put(matter.id, replace(matter, places=places))


def record_representatives(event: RepresentativesElected, uow: UnitOfWork) -> None:
    """Record the election, so that the new community can hold a representative assembly."""
    reorganisations.record_representatives(uow.connection, event.community)


def get_civic_effects(database: Database, principal: Principal, query: GetCivicEffects) -> CivicEffects:
    """Preview a reorganisation's effects, or show the money that it has moved. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    event = query.event
    with database.snapshot() as connection:
        undone = _list_reversible_transfers(
            connection, event, ledger_repository.list_stored_transfers(connection, event.undoes)
        )
        concerned = _list_affected_holders(event, undone)
        is_applied = reorganisations.is_applied(connection, event.reorganisation_id)
        balances = ledger_repository.read_stored_balances(
            connection, concerned, before=event.reorganisation_id
        )
        moved = (
            ledger_repository.list_stored_transfers(connection, event.reorganisation_id)
            if is_applied
            else plan_transfers(event, balances, undone=undone)
        )
        under_way = () if is_applied else heirs.list_decisions_to_move(connection, event)
    had, has = Counter[str](), Counter[str]()
    for held, accounts in ((had, balances), (has, apply_transfers(balances, moved))):
        for account, balance in accounts.items():
            held[account.holder] += balance
    return CivicEffects(
        funds=tuple(
            FundsChange(community=each, before_fen=had[each], after_fen=has[each]) for each in concerned
        ),
        under_way=under_way,
    )


def _list_reversible_transfers(
    connection: Connection, event: ReorganisationInForce, undone: list[Transfer]
) -> list[Transfer]:
    """Return the transfers in `undone` whose paying community still exists or is being re-established."""
    return [
        each
        for each in undone
        if each.giver in event.founded or reorganisations.is_active(connection, each.giver)
    ]


def _list_affected_holders(event: ReorganisationInForce, undone: list[Transfer]) -> list[str]:
    """Return the account holders whose balances a reorganisation may change."""
    giving = {code for each in event.shares for code in (each.giver, each.taker)}
    giving |= {code for each in undone for code in (each.giver, each.taker)}
    return sorted(
        giving | {*event.founded, *(code for each in event.ended for code in (each.community, each.heir))}
    )


EVENTS: tuple[EventRoute, ...] = (
    on(ReorganisationInForce, apply_reorganisation),
    on(RepresentativesElected, record_representatives),
)
QUERIES = (answer(GetCivicEffects, get_civic_effects),)

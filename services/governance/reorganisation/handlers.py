"""The events of reorganisations, and the preview of one."""

from collections import Counter

from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.events import EventRoute, on
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.governance.queries import GetCivicEffects
from contracts.governance.views.funds import CivicEffects, FundsChange
from contracts.registry.events import ReorganisationInForce, RepresentativesElected
from contracts.vocabulary import Role
from services.governance.ledger import repository as funds
from services.governance.ledger.ledger import Transfer, after
from services.governance.ledger.repository import Ledger
from services.governance.reference import reorganisations
from services.governance.reorganisation.transfers import transfers_of


def reorganised(event: ReorganisationInForce, uow: UnitOfWork) -> None:
    """Move money, tasks and the decisions under way."""
    ledger = uow.store(Ledger)
    ledger.hold()
    if not reorganisations.is_first_time(uow.connection, event.reorganisation_id):
        return
    undone = _to_give_back(uow.connection, event, ledger.about(event.undoes) if event.undoes else [])
    for each in transfers_of(event, ledger.balances(_concerned(event, undone)), undone=undone):
        ledger.append(each)
    reorganisations.follow(uow.connection, event)


def representatives_elected(event: RepresentativesElected, uow: UnitOfWork) -> None:
    """Let the representatives of a new community meet."""
    reorganisations.note_representatives(uow.connection, event.community)


def civic_effects(database: Database, principal: Principal, query: GetCivicEffects) -> CivicEffects:
    """Return what a reorganisation would do today, or what it has done to money. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    event = query.event
    with database.snapshot() as connection:
        undone = _to_give_back(connection, event, funds.about(connection, event.undoes))
        concerned, is_applied = (
            _concerned(event, undone),
            reorganisations.is_applied(connection, event.reorganisation_id),
        )
        balances = funds.balances_of(connection, concerned, before=event.reorganisation_id)
        moved = (
            funds.about(connection, event.reorganisation_id)
            if is_applied
            else transfers_of(event, balances, undone=undone)
        )
        under_way = () if is_applied else tuple(reorganisations.under_way(connection, event))
    had, has = Counter[str](), Counter[str]()
    for held, accounts in ((had, balances), (has, after(balances, moved))):
        for account, balance in accounts.items():
            held[account.holder] += balance
    return CivicEffects(
        funds=tuple(
            FundsChange(community=each, before_fen=had[each], after_fen=has[each]) for each in concerned
        ),
        under_way=under_way,
    )


def _to_give_back(
    connection: Connection, event: ReorganisationInForce, undone: list[Transfer]
) -> list[Transfer]:
    """Return the transfers whose givers stand, or come back."""
    return [
        each
        for each in undone
        if each.giver in event.founded or reorganisations.is_standing(connection, each.giver)
    ]


def _concerned(event: ReorganisationInForce, undone: list[Transfer]) -> list[str]:
    giving = {code for each in event.shares for code in (each.giver, each.taker)}
    giving |= {code for each in undone for code in (each.giver, each.taker)}
    return sorted(
        giving | {*event.founded, *(code for each in event.ended for code in (each.community, each.heir))}
    )


EVENTS: tuple[EventRoute, ...] = (
    on(ReorganisationInForce, reorganised),
    on(RepresentativesElected, representatives_elected),
)
QUERIES = (answer(GetCivicEffects, civic_effects),)

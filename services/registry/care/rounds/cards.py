"""Service cards 服务卡: a random code posted at each doorway that identifies today's grid worker."""

from collections.abc import Iterable
from datetime import date

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import (
    Condition,
    equals_any,
    inline,
)
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import NotFound
from contracts.registry.queries.rounds import GetServiceCard, ListServiceCards
from contracts.registry.views.accounts import InCharge
from contracts.registry.views.rounds import ServiceCard, ServiceCards
from contracts.vocabulary import Name
from services.registry.accounts import staff_reads
from services.registry.accounts.grids import group_workers_by_grid
from services.registry.care.rounds.authority import require_carer
from services.registry.care.rounds.queries import list_own_grids
from services.registry.places.organisation.models import places

_CREATE_MISSING = sa.text("""
INSERT INTO service_card (code, doorway) SELECT left(md5(CAST(gen_random_uuid() AS text)), 16), d.code
FROM place d JOIN place b ON b.code = d.parent
WHERE d.tier = 'doorway' AND d.valid_to IS NULL AND b.parent = ANY(:grids)
ORDER BY d.code ON CONFLICT DO NOTHING
""")
_cards = sa.table("service_card", sa.column("code", sa.Text), sa.column("doorway", sa.Text))
_doorways, _buildings = places.alias("doorway"), places.alias("building")
_CARDS = (
    sa.select(
        _cards.c.code,
        _doorways.c.name_zh,
        _doorways.c.name_en,
        _buildings.c.code.label("building"),
        _buildings.c.parent.label("grid"),
    )
    .join_from(_doorways, _buildings, _buildings.c.code == _doorways.c.parent)
    .join(_cards, _cards.c.doorway == _doorways.c.code)
    .where(_doorways.c.tier == inline("doorway"), _doorways.c.valid_to.is_(None))
    .order_by(_doorways.c.code)
)


def list_cards(database: Database, principal: Principal, _query: ListServiceCards) -> ServiceCards:
    """Return the cards of the caller's grids, creating any that are missing. Raises: Forbidden."""
    require_carer(principal)
    with database.engine.begin() as connection:
        grids = list(list_own_grids(connection, principal))
        connection.execute(_CREATE_MISSING, {"grids": grids})
        return ServiceCards(items=_load_cards(connection, equals_any(_buildings.c.parent, grids)))


def get_card(database: Database, query: GetServiceCard) -> ServiceCard:
    """Return the card with this code; no sign-in is needed. Raises: NotFound."""
    with database.reading() as connection:
        found = _load_cards(connection, _cards.c.code == query.code)
    if not found:
        raise NotFound
    return found[0]


def _load_cards(connection: Connection, condition: Condition) -> tuple[ServiceCard, ...]:
    rows = connection.execute(_CARDS.where(condition)).all()
    today = to_local_day(cell_now(connection))
    charges = group_workers_by_grid(staff_reads.list_open_accounts(connection), today) if rows else {}
    return tuple(
        ServiceCard(
            code=row.code,
            doorway=Name(zh=row.name_zh, en=row.name_en),
            building=row.building,
            workers=list_worker_names(today, charges.get(row.grid, ())),
        )
        for row in rows
    )


def list_worker_names(day: date, charges: Iterable[InCharge]) -> tuple[str, ...]:
    """Return the names of a grid's stand-ins on a day or, if it has none, of its regular workers."""
    present = [each for each in charges if (each.first_day or day) <= day]
    return tuple(each.name for each in [each for each in present if each.stands_in] or present)


QUERIES = (answer(ListServiceCards, list_cards), answer_anyone(GetServiceCard, get_card))

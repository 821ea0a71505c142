"""热点地点: the estates and villages with the most cases of a period, counted at read time."""

from collections.abc import Set as AbstractSet
from datetime import date
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import UUID as ID

from chassis.data import bulk
from chassis.data.sql import Query, equals_any, execute_unprepared, inline
from chassis.local_time import get_day_start
from chassis.principal import Principal
from contracts.intake.recurring_queries import ListHotPlaceCases, ListHotPlaces
from contracts.intake.views.recurring import HotPlace, HotPlaces
from contracts.procedures import UNRESTRICTED
from contracts.registry.events import Tier
from services.intake.recurring.eligibility import ELIGIBLE, load_eligibility_params
from services.intake.reference.repository import places
from services.visibility import get_visibility

# One case makes no hot place, and could point to its reporter.
_FEWEST = 2

estates = sa.Table(
    "case_estate",
    sa.MetaData(),
    sa.Column("case_id", ID, primary_key=True),
    sa.Column("code", sa.Text, nullable=False),
    sa.Column("name", sa.Text, nullable=False),
    sa.Column("town", sa.Text),
)


class CaseEstate(NamedTuple):
    """The housing estate that a case names. `code` is a hash of the estate's name and town."""

    case_id: UUID
    code: str
    name: str
    town: str | None


def _select_cases() -> Query:
    """Select the period's cases that the caller may see. Estates are joined only for those who read texts."""
    c = ELIGIBLE.c
    reads = sa.bindparam("reads", type_=sa.Boolean)
    return (
        sa.select(c.case_id, c.reported_at, c.community, estates.c.code, estates.c.name, estates.c.town)
        .add_columns(c.category, sa.and_(c.closed_at.is_(None), c.aside_at.is_(None)).label("is_open"))
        .outerjoin_from(ELIGIBLE, estates, sa.and_(reads, estates.c.case_id == c.case_id))
        .where(~c.is_private, c.reported_at >= sa.bindparam("since"), c.reported_at < sa.bindparam("until"))
        .where(sa.or_(sa.bindparam("district", type_=sa.Boolean), equals_any(c.community, "communities")))
    )


CASES = _select_cases().subquery("counted")


def _select_places() -> Query:
    """Select the case counts of all estates and villages (communities), the highest first.

    Each row also has the code of its street, if it lies in one. Only an estate's row has a `name`.
    """
    c = CASES.c
    count = sa.func.count()
    # Each row counts either a community, and has no `code`, or an estate, and has no `community`.
    counts = (
        sa.select(c.community, c.code, c.name, c.town, count.label("cases"))
        .add_columns(count.filter(c.is_open).label("open"))
        .group_by(sa.func.grouping_sets(c.community, sa.tuple_(c.code, c.name, c.town)))
        .having(count >= inline(_FEWEST))
        .subquery("counts")
    )
    row = counts.c
    town = places.alias("town")
    code = sa.func.coalesce(row.code, row.community).label("code")
    is_street = sa.and_(
        town.c.code == sa.func.coalesce(row.town, places.c.parent), town.c.tier == inline(Tier.STREET)
    )
    # A case's `community` may also be a street, the district or the unknown place.
    is_estate_or_village = sa.or_(row.code.is_not(None), places.c.tier == inline(Tier.COMMUNITY))
    return (
        sa.select(code, row.name, town.c.code.label("street"), row.cases, row.open)
        .outerjoin_from(counts, places, places.c.code == row.community)
        .outerjoin(town, is_street)
        .where(is_estate_or_village)
        .order_by(row.cases.desc(), code)
    )


_PLACES = _select_places()
_OF_PLACE = (
    sa.select(CASES.c.case_id)
    .where(sa.bindparam("place", type_=sa.Text).in_((CASES.c.code, CASES.c.community)))
    .order_by(CASES.c.reported_at.desc(), CASES.c.case_id)
    .limit(sa.bindparam("limit", type_=sa.BigInteger))
    .offset(sa.bindparam("offset", type_=sa.BigInteger))
)


def list_places(connection: Connection, principal: Principal, query: ListHotPlaces) -> HotPlaces:
    """Return the estates and the villages with the most cases. A case counts for one of each at most."""
    return count_places(connection, _load_params(connection, principal, query), limit=query.limit)


def count_places(connection: Connection, params: dict[str, object], *, limit: int) -> HotPlaces:
    """Return the estates and villages with the most cases, given the parameters of `CASES`."""
    found = [HotPlace(**row._asdict()) for row in execute_unprepared(connection, _PLACES, params)]
    # Only estates have a name here; a village has just its code.
    return HotPlaces(
        estates=tuple(each for each in found if each.name)[:limit],
        villages=tuple(each for each in found if not each.name)[:limit],
    )


def list_case_ids(connection: Connection, principal: Principal, query: ListHotPlaceCases) -> list[UUID]:
    """Return the ids for a page of a place's cases, with one extra id if there is a next page."""
    page = {"place": query.place, "limit": query.limit + 1, "offset": query.offset}
    params = _load_params(connection, principal, query) | page
    return list(execute_unprepared(connection, _OF_PLACE, params).scalars())


def load_district_params(connection: Connection, since: date, until: date) -> dict[str, object]:
    """Return the parameters of `CASES` for the whole district, without what only the centre may read."""
    days = {"since": get_day_start(since), "until": get_day_start(until)}
    everywhere = {"district": True, "communities": [], "reads": True}
    return {**load_eligibility_params(connection, is_centre=False), **everywhere, **days}


def _load_params(
    connection: Connection, principal: Principal, query: ListHotPlaces | ListHotPlaceCases
) -> dict[str, object]:
    """Return the parameters of `CASES` for the caller. `reads` says whether they may read report texts."""
    visible = get_visibility(principal)
    return {
        **load_eligibility_params(connection, is_centre=visible.confidential),
        "district": visible.district,
        "communities": [visible.community or "", *visible.inherited],
        "reads": principal.has(*UNRESTRICTED.rules.reads),
        "since": get_day_start(query.since),
        "until": get_day_start(query.until),
    }


def save_estates(connection: Connection, found: AbstractSet[CaseEstate]) -> None:
    """Replace the stored estates of all cases, writing only what has changed."""
    stored = {CaseEstate._make(row) for row in connection.execute(sa.select(estates))}
    outdated = [each.case_id for each in stored - found]
    connection.execute(estates.delete().where(equals_any(estates.c.case_id, outdated)))
    bulk.insert(connection, estates, [each._asdict() for each in found - stored])

"""Query handlers that count residents, and list them for those who look after them."""

from collections import Counter
from collections.abc import Sequence
from datetime import date

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.naming import MAX_MESSAGE_BYTES
from contracts.registry.events import Tier
from contracts.registry.queries.lists import CountResidents, RevealResidentList
from contracts.registry.views.facts import PersonFacts
from contracts.registry.views.lists import (
    ListColumn,
    ListPurpose,
    PeopleFilter,
    ResidentCounts,
    ResidentListing,
)
from contracts.vocabulary import Role
from services.registry import metrics
from services.registry.lists.approvals import drop_service, filter_by_approval, find_approved
from services.registry.lists.counts import count_people
from services.registry.lists.rows import read_rows
from services.registry.places.organisation.repository import list_places_on
from services.registry.residents.people.authority import may_view, require_served_community
from services.registry.residents.people.facts import FACTS
from services.registry.residents.people.selection import SelectedPerson, filter_by_facts, select_people

# Leaves room for the reply's envelope.
MAX_LIST_BYTES = MAX_MESSAGE_BYTES - 1024
# The district and everybody on a list read its reason, so a typed one could give a need or a name away.
_REASONS = {
    ListPurpose.VISITS: "名单：走访关怀 a list for visits and care",
    ListPurpose.OFFICIAL_FORM: "名单：填报部门表格 a list for a bureau's form",
    ListPurpose.EMERGENCY: "名单：应急联络 a list for an emergency",
    ListPurpose.VERIFICATION: "名单：核对登记信息 a list for checking the register",
}
_COUNT_REASON = "统计：范围内不足五人 a count among fewer than five people"
_SMALLEST_ANONYMOUS_GROUP = 5
# The columns that the log knows under another name.
_LOGGED_AS = {
    "age": "birthday",
    "id_kind": "id_number",
    "since": "valid_from",
    **dict.fromkeys(("street", "community", "grid", "building", "doorway", "door"), "household"),
    **dict.fromkeys(PersonFacts.__struct_fields__, FACTS),
}
_PLACE = sa.text("""
SELECT tier, place_above(code, 'community') AS community, place_above(code, 'grid') AS grid
FROM place WHERE code = :place AND (valid_to IS NULL OR :today < valid_to)
""")
_NOW = sa.text("SELECT cell_now()")
_LOG = sa.text(
    "INSERT INTO list_reveal (revealed_to, fields, reason, person_ids) "
    "VALUES (:revealed_to, :fields, :reason, :person_ids)"
)
# The page counts again as the filter is typed, so repeats within a day are logged once.
_LOG_COUNT = sa.text("""
INSERT INTO list_reveal (revealed_to, fields, reason, person_ids)
SELECT :revealed_to, CAST(:fields AS text[]), :reason, CAST(:person_ids AS uuid[]) WHERE NOT EXISTS (
    SELECT FROM list_reveal WHERE person_ids @> CAST(:person_ids AS uuid[]) AND revealed_to = :revealed_to
    AND reason = :reason AND at >= date_trunc('day', clock_timestamp(), 'Asia/Shanghai')
)
""")


def count_residents(database: Database, principal: Principal, query: CountResidents) -> ResidentCounts:
    """Return the numbers of the residents who match a filter. Raises: Forbidden, NotFound, Invalid."""
    wanted = query.filter
    with database.reading() as connection:
        today = to_local_day(connection.execute(_NOW).scalar_one())
        if not principal.has(Role.CLERK, Role.GRID_WORKER):
            return count_people(_select_community(connection, principal, wanted, today=today))
        # A count of zero reveals something too, so what matters is the size of the group without facts.
        without_facts = replace(wanted, hukou=None, tenure=None, needs=(), any_need=False)
        group = _select_own_residents(connection, principal, without_facts, today=today)
        matching = filter_by_approval(connection, group, wanted)
    if wanted != PeopleFilter():
        subgroup = filter_by_facts(group, replace(wanted, needs=()))
        _log_count(database, principal, _find_identifiable(group) + _find_identifiable(subgroup))
    return count_people(filter_by_facts(matching, wanted))


def _find_identifiable(people: list[SelectedPerson]) -> list[SelectedPerson]:
    """Return the people in grids with so few matches that a count could identify them."""
    sizes = Counter([each.grid for each in people])
    small = {grid for grid, size in sizes.items() if size < _SMALLEST_ANONYMOUS_GROUP}
    return [each for each in people if each.grid in small]


def _log_count(database: Database, principal: Principal, people: list[SelectedPerson]) -> None:
    if not people:
        return
    entry = {
        "revealed_to": principal.subject,
        "fields": ["birthday", FACTS],
        "reason": _COUNT_REASON,
        "person_ids": sorted({each.person_id for each in people}),
    }
    with database.engine.begin() as connection:
        connection.execute(_LOG_COUNT, entry)


def reveal_list(database: Database, context: Context, query: RevealResidentList) -> ResidentListing:
    """Return a list of residents, and log the disclosure. Raises: Forbidden, Invalid."""
    with database.writing(context) as uow:
        people = _select_own_residents(
            uow.connection, uow.principal, query.filter, today=to_local_day(uow.now)
        )
        return disclose(
            uow,
            filter_by_approval(uow.connection, people, query.filter),
            query.filter,
            query.columns,
            reason=_REASONS[query.purpose],
            in_chinese=query.in_chinese,
        )


def disclose(
    uow: UnitOfWork,
    people: Sequence[SelectedPerson],
    wanted: PeopleFilter,
    columns: tuple[ListColumn, ...],
    *,
    reason: str,
    in_chinese: bool,
    department: str | None = None,
) -> ResidentListing:
    """Return the list of the people whom a filter has selected, and log it.

    `department` is set if the list is released to one. Raises: Forbidden, Invalid.
    """
    approved = set()
    if ListColumn.APPROVED in columns:
        approved = find_approved(uow.connection, people, wanted, department=department)
    rows = read_rows(uow.connection, people, columns, approved=approved, in_chinese=in_chinese)
    listing = ResidentListing(columns=columns, rows=rows)
    if len(msgspec.json.encode(listing)) > MAX_LIST_BYTES:
        raise Invalid("the list is too long; choose one grid or fewer columns")
    if rows:
        entry = {
            "revealed_to": uow.principal.subject,
            "fields": _list_disclosed_fields(wanted, columns),
            "reason": reason,
            "person_ids": sorted(each.person_id for each in rows),
        }
        uow.connection.execute(_LOG, entry)
        uow.after_commit(metrics.REVEALS.inc)
    return listing


def _select_own_residents(
    connection: Connection, principal: Principal, wanted: PeopleFilter, *, today: date
) -> list[SelectedPerson]:
    """Return the residents who match a filter, within a clerk's community or a grid worker's grids.

    A clerk's condition on approvals is left to the caller. Anybody else may not read applications, and is
    refused such a filter.
    """
    if principal.has(Role.CLERK):
        wanted = drop_service(wanted)
    is_worker = principal.has(Role.GRID_WORKER) and not principal.has(Role.CLERK)
    within = set(principal.grids) if is_worker else {require_served_community(principal)}
    if wanted.place is not None:
        place = connection.execute(_PLACE, {"place": wanted.place, "today": today}).one_or_none()
        # The counts of a single flat would reveal its residents' needs.
        is_area = place is not None and place.tier in (Tier.COMMUNITY, Tier.GRID, Tier.BUILDING)
        if place is None or not is_area or within.isdisjoint((place.community, place.grid)):
            raise Invalid("choose a grid or a building that you look after today")
    return select_people(connection, wanted, within=within, today=today)


def _select_community(
    connection: Connection, principal: Principal, wanted: PeopleFilter, *, today: date
) -> list[SelectedPerson]:
    """Return all residents of a community or a street, for a caller who may not read their facts.

    Any narrower filter is refused, because its count could identify a person.
    """
    if not may_view(principal, wanted.place):
        raise NotFound
    place = connection.execute(_PLACE, {"place": wanted.place, "today": today}).one_or_none()
    if place is None:
        raise NotFound
    is_street = place.tier == Tier.STREET
    if wanted != PeopleFilter(place=wanted.place if is_street else place.community):
        raise Forbidden("you can count whole communities; ask the service centre for other numbers")
    within = [place.community]
    if is_street:
        found = list_places_on(connection, today, parent=wanted.place, tier=Tier.COMMUNITY, ended=False)
        within = [each.code for each in found]
    return select_people(connection, wanted, within=within, today=today)


def _list_disclosed_fields(wanted: PeopleFilter, columns: Sequence[ListColumn]) -> list[str]:
    """Return the fields that a list discloses, through its columns or through its filter."""
    fields = [_LOGGED_AS.get(each, each.value) for each in columns]
    if wanted.min_age is not None or wanted.max_age is not None:
        fields.append("birthday")
    if wanted.needs or wanted.sex or wanted.hukou or wanted.tenure:
        fields.append(FACTS)
    if wanted.approved is not msgspec.UNSET:
        fields.append(ListColumn.APPROVED.value)
    return sorted(set(fields))


QUERIES = (answer(CountResidents, count_residents), answer_in_context(RevealResidentList, reveal_list))

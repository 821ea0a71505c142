"""Query handlers that find electors, and list those of a ballot box, for those who run a vote."""

import re
from collections.abc import Callable, Iterator
from uuid import UUID

from msgspec import UNSET
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.folding import fold_name
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Invalid, NotFound
from contracts.registry.queries.electors import (
    DescribeElectors,
    FindEntitlementsAt,
    RevealSigningList,
    SearchElectors,
)
from contracts.registry.views.electors import (
    FoundElector,
    FoundElectors,
    PublishedPerson,
    SigningLine,
    SigningList,
)
from contracts.registry.views.facts import Sex
from contracts.registry.views.people import IdKind
from contracts.vocabulary import Name
from services.registry.places.organisation.place import is_code
from services.registry.residents.electors.committee import require_organiser
from services.registry.residents.electors.electorate import Electorate, load_electorate
from services.registry.residents.electors.looks import log_access
from services.registry.residents.electors.namesakes import LIVES_ELSEWHERE, NamedAdult
from services.registry.residents.electors.repository import list_open_committees
from services.registry.residents.people.homes import build_address_pattern
from services.registry.residents.people.keeping import mark_named
from services.registry.residents.people.person import Person
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.roll import repository
from services.registry.residents.roll.queries import DELETED, find_roll_community

MAX_RESULTS = 20
_SEARCH = "查找选民 looking up an elector"
_PUBLICATION = "选举中记录或公布姓名 naming somebody in an election"
_SIGNING_LIST = "投票签到名册 the signing list of a ballot box"
_NUMBERS = re.compile(r"[0-9]+")


def search_electors(database: Database, context: Context, query: SearchElectors) -> FoundElectors:
    """Return the first electors whose name or address matches, and log the access.

    Raises: Forbidden, NotFound.
    """
    with database.writing(context) as uow:
        electorate = _load_electorate(uow, query.community)
        entitlements = _load_entitlements(uow.connection, query)
        matches = filter(
            _make_matcher(query.q), _iter_searchable(uow.connection, electorate, set(entitlements))
        )
        found = sorted(matches, key=lambda each: _rank(each, query.q))
        shown = found[:MAX_RESULTS]
        ids = (each.person_id for each in shown)
        log_access(uow, ids, fields=("birthday", "household", "name"), reason=_SEARCH)
    names = electorate.build_published_names()
    items = tuple(
        FoundElector(
            person_id=each.person_id,
            name=names.get(each.person_id, each.name),
            home_zh=each.home_zh,
            home_en=each.home_en,
            born_in=each.birthday.year,
            entitlement_id=entitlements.get(each.person_id),
        )
        for each in shown
    )
    return FoundElectors(items=items, more=len(found) > len(shown))


def describe_electors(
    database: Database, context: Context, query: DescribeElectors
) -> tuple[PublishedPerson, ...]:
    """Return the published name and the sex of each given person who may vote, and log the access.

    The persons are returned in the order in which the query lists them.

    Raises: Forbidden.
    """
    with database.writing(context) as uow:
        electorate = _load_electorate(uow, query.community)
        ids = [each for each in dict.fromkeys(query.person_ids) if each in electorate.households]
        persons = PersonStore.find(uow.connection, mark_named(uow.connection, ids))
        log_access(uow, persons, fields=("name",), reason=_PUBLICATION)
    names = electorate.build_published_names()
    return tuple(
        PublishedPerson(person_id=each, name=names[each], is_woman=_is_woman(persons[each]))
        for each in ids
        if each in persons
    )


def find_entitlements_at(
    database: Database, principal: Principal, query: FindEntitlementsAt
) -> tuple[tuple[UUID, ...], ...]:
    """Return the entitlements within each group of places. Raises: Forbidden, NotFound."""
    with database.reading() as connection:
        _require_organiser(connection, principal, find_roll_community(connection, query.roll_id))
        entries = repository.list_entries(connection, query.roll_id)
        areas = [
            repository.list_places_within(connection, list(filter(is_code, each))) for each in query.groups
        ]
    return tuple(
        tuple(each.entitlement_id for each in entries if not area.isdisjoint(each.places)) for area in areas
    )


def reveal_signing_list(database: Database, context: Context, query: RevealSigningList) -> SigningList:
    """签到名册: return entries with full names by address, and log the access.

    Raises: Forbidden, NotFound.
    """
    with database.writing(context) as uow:
        electorate = _load_electorate(uow, find_roll_community(uow.connection, query.roll_id) or "")
        wanted = set(query.entitlements)
        on_roll = repository.list_entries(uow.connection, query.roll_id)
        entries = [each for each in on_roll if each.entitlement_id in wanted]
        holders = {*(query.holders or {}).values()}
        named = [each for each in on_roll if each.entitlement_id in wanted or holders & {*each.electors}]
        names = repository.load_names(uow.connection, named) | electorate.build_published_names()
        addresses = repository.load_addresses(uow.connection, entries)
        electors = (each for entry in entries for each in entry.electors)
        log_access(uow, electors, fields=("household", "name"), reason=_SIGNING_LIST)
    lines = (_build_signing_line(each, query, names, addresses) for each in entries)
    return SigningList(
        items=tuple(sorted(lines, key=lambda line: (_make_address_sort_key(line.home_zh), line.names)))
    )


def _require_organiser(connection: Connection, principal: Principal, community: str | None) -> None:
    require_organiser(principal, community, list_open_committees(connection, community))


def _load_electorate(uow: UnitOfWork, community: str) -> Electorate:
    """Load who may vote in a community, after checking that the caller runs its votes.

    Raises: Forbidden, NotFound.
    """
    _require_organiser(uow.connection, uow.principal, community)
    if not is_code(community):
        raise NotFound
    return load_electorate(uow.connection, community, today=to_local_day(uow.now))


def _load_entitlements(connection: Connection, query: SearchElectors) -> dict[UUID, UUID]:
    """Return each person's entitlement on the roll that is asked about. Raises: NotFound."""
    if query.roll_id is None:
        return {}
    if find_roll_community(connection, query.roll_id) != query.community:
        raise NotFound
    return repository.load_entitlements(connection, query.roll_id)


def _iter_searchable(
    connection: Connection, electorate: Electorate, on_roll: set[UUID]
) -> Iterator[NamedAdult]:
    """Yield those who may vote, and the others on the roll: owners, and people who have moved since."""
    yield from (
        each for key, each in electorate.adults.items() if key in electorate.households or key in on_roll
    )
    for each in PersonStore.find(connection, on_roll - electorate.adults.keys()).values():
        yield NamedAdult(each.person_id, each.name, each.birthday, "", "", "")


def _make_matcher(text: str) -> Callable[[NamedAdult], bool]:
    """Return a predicate that matches part of a name, part of an address, or a name and then an address."""
    try:
        search = re.compile(build_address_pattern(text), re.IGNORECASE).search
    except Invalid:
        return lambda _: False
    return lambda each: any(search(f"{each.name} {home}") for home in (each.home_zh, each.home_en))


def _rank(adult: NamedAdult, text: str) -> tuple[object, ...]:
    return (
        fold_name(adult.name) != fold_name(text),
        _make_address_sort_key(adult.home_zh),
        adult.birthday,
        adult.person_id,
    )


def _make_address_sort_key(address: str) -> tuple[bool, str]:
    """Return a key that puts building 2 before building 10, and those who live elsewhere last."""
    return address in {"", LIVES_ELSEWHERE.zh}, _NUMBERS.sub(lambda number: number[0].zfill(8), address)


def _is_woman(person: Person) -> bool | None:
    """Return whether a person is a woman, by the record or else by the identity number's even 17th digit."""
    if person.facts.sex is not None:
        return person.facts.sex is Sex.FEMALE
    if person.id_number is None or person.id_kind is not IdKind.IDENTITY_CARD:
        return None
    return person.id_number[-2] in "02468"


def _build_signing_line(
    entry: repository.StoredRollEntry,
    query: RevealSigningList,
    names: dict[UUID, str],
    addresses: dict[str, Name],
) -> SigningLine:
    listed = (*entry.electors, *entry.organisations)
    holder = (query.holders or {}).get(entry.entitlement_id)
    departures = tuple((query.departures or {}).get(each) for each in listed)
    homes = [addresses[each] for each in entry.places]
    return SigningLine(
        entitlement_id=entry.entitlement_id,
        home_zh="、".join(each.zh for each in homes),
        home_en="; ".join(each.en for each in homes),
        names=tuple(names.get(each, DELETED) for each in listed),
        proxy=None if holder is None else names.get(holder),
        departures=departures if any(departures) else UNSET,
    )


QUERIES = (
    answer_in_context(SearchElectors, search_electors),
    answer_in_context(DescribeElectors, describe_electors),
    answer(FindEntitlementsAt, find_entitlements_at),
    answer_in_context(RevealSigningList, reveal_signing_list),
)

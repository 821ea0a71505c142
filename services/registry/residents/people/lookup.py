"""The register's part of a desk's search: residents by name or number, and homes by address."""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from itertools import islice
from typing import Any, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.folding import SEPARATORS, fold_name, fold_text
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer_in_context
from chassis.refusal import Forbidden
from contracts.registry.events import Tier
from contracts.registry.queries.search import SearchRegister
from contracts.registry.views.people import UNKNOWN_BIRTHDAY, HomeView
from contracts.registry.views.search import FoundResident, RegisterMatches
from contracts.search import SearchGroup
from contracts.vocabulary import Name, Role
from services.registry import metrics
from services.registry.places.organisation.repository import PlaceStore
from services.registry.residents.people import masking, reads
from services.registry.residents.people.homes import list_matching_homes
from services.registry.residents.people.matches import NUMBER, Matches, find_by_name, find_by_name_and_number
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.selection import compute_age
from services.registry.residents.people.settings import get_person_settings

REASON = "查找居民 looking up a resident"
_MAX_NAMESAKES = 200
# Rosters tell namesakes apart by a number after the name.
_NAME = re.compile(r"[^\W\d_](?:[^\W\d_]|[ ·.。'-])+(?:[0-9][0-9a-z]*)?")
# The digits at the end of a masked phone number.
_PHONE_ENDING = re.compile("(?:尾号)? ?([0-9]{4})")
_LONG_NUMBER = re.compile("[0-9]{7}")
_ADDRESS_PART = re.compile(r"[0-9]|[^\W\d_]")
# `王桂兰 11号楼` tells namesakes apart.
_NAME_AND_ADDRESS = re.compile(r"([^\W\d_](?:[^\W\d_]|[·.])+)[ ,:、]+(.*\w.*)")
_LOG = sa.text("""
INSERT INTO reveal (person_id, revealed_to, fields, reason)
SELECT found.person_id, :by, ARRAY['name'], :reason FROM unnest(CAST(:ids AS uuid[])) AS found (person_id)
WHERE NOT EXISTS (
    SELECT FROM reveal seen WHERE seen.person_id = found.person_id AND revealed_to = :by AND reason = :reason
    AND at >= date_trunc('day', clock_timestamp(), 'Asia/Shanghai')
) RETURNING person_id
""")


class _Reach(NamedTuple):
    """The places that somebody may search. A grid worker has no `community`."""

    places: tuple[str, ...]
    community: str | None
    sees_names: bool
    finds_residents: bool = True

    @property
    def is_clerk(self) -> bool:
        return self.sees_names and self.community is not None


def search_register(database: Database, context: Context, query: SearchRegister) -> RegisterMatches:
    """Return the residents and homes that match a text, and log the residents. Raises: Forbidden."""
    text = " ".join(fold_text(query.q).split()).strip(SEPARATORS)
    limit = query.limit
    with database.writing(context) as uow:
        connection = uow.connection
        reach = _find_reach(connection, uow.principal, query.community)
        homes = _find_homes(connection, reach, text, outermost=True)
        if query.person_ids and reach.is_clerk:
            matches = Matches(query.person_ids)
        elif query.with_residents and reach.finds_residents:
            matches = _find_persons(connection, reach, text)
        else:
            matches = Matches()
        ids = (*matches.best, *matches.others)
        rows = list(islice(_load_within_reach(connection, reach, ids), limit + 1))
        residents = _build_residents(connection, reach, rows[:limit], text, today=to_local_day(uow.now))
        log_lookup(connection, uow.principal, [each.person_id for each in residents])
    has_namesakes = reach.is_clerk and min(len(rows), len(matches.best)) > limit
    sizes = {SearchGroup.RESIDENTS: len(rows), SearchGroup.HOMES: len(homes)}
    return RegisterMatches(
        residents=residents,
        homes=tuple(homes[:limit]),
        more=tuple(group for group, size in sizes.items() if size > limit),
        is_personal=bool(rows) or any(each.tier == Tier.HOUSEHOLD for each in homes),
        namesakes=tuple(matches.best[:_MAX_NAMESAKES]) if has_namesakes else (),
    )


def _find_reach(connection: Connection, principal: Principal, chosen: str | None) -> _Reach:
    """Return where the caller may search: never more than one community. Raises: Forbidden."""
    own = principal.scope.get("community")
    if principal.has(Role.CLERK, Role.COMMITTEE) and own is not None:
        return _Reach((own,), own, sees_names=principal.has(Role.CLERK))
    if principal.has(Role.DISPATCHER, Role.INSPECTOR):
        is_community = chosen is not None and reads.find_place_community(connection, chosen) == chosen
        places = (chosen,) if chosen and is_community else ()
        # They find no residents: by trying each community they could locate anybody, and a community
        # would see in its access log whom the centre has looked up after a complaint.
        return _Reach(places, chosen, sees_names=False, finds_residents=False)
    if principal.has(Role.GRID_WORKER):
        return _Reach(principal.grids, None, sees_names=True)
    raise Forbidden


def _find_homes(connection: Connection, reach: _Reach, address: str, *, outermost: bool) -> list[HomeView]:
    """Return the homes at an address, as `list_matching_homes` does."""
    if _LONG_NUMBER.search(address) or not _ADDRESS_PART.search(address):
        return []
    return [
        home
        for place in reach.places
        for home in list_matching_homes(connection, place, address, outermost=outermost)
    ]


def _find_persons(connection: Connection, reach: _Reach, text: str) -> Matches:
    """Return the persons whom a text may mean. Some of them may be outside the caller's reach."""
    if reach.is_clerk and (ending := _PHONE_ENDING.fullmatch(text)):
        return Matches(_find_by_phone_ending(connection, reach, ending[1]))
    split = _NAME_AND_ADDRESS.fullmatch(text)
    if split and (homes := {each.code for each in _find_homes(connection, reach, split[2], outermost=False)}):
        named = find_by_name(connection, reach.places, split[1])
        rows = (reads.find_person(connection, each) for each in (*named.best, *named.others))
        return Matches([row["person_id"] for row in rows if row is not None and row["household"] in homes])
    if reach.community and NUMBER.search(text):
        return find_by_name_and_number(connection, reach.places, text)
    name = NUMBER.sub("", text).strip(SEPARATORS)
    return find_by_name(connection, reach.places, name) if _NAME.fullmatch(name) else Matches()


def _find_by_phone_ending(connection: Connection, reach: _Reach, digits: str) -> Sequence[UUID]:
    vault = get_person_settings().vault
    return [
        UUID(key)
        for place in reach.places
        for key, sealed in reads.list_encrypted_phones(connection, place)
        if decrypt_column(sealed, key, "phone", vault).endswith(digits)
    ]


def _load_within_reach(connection: Connection, reach: _Reach, ids: Iterable[UUID]) -> Iterator[Any]:
    """Yield the rows of those who belong to the community, or who live in a grid worker's grids now."""
    for person_id in dict.fromkeys(ids):
        row = reads.find_person(connection, person_id)
        if row is None:
            continue
        if reach.community is not None:
            if reads.find_person_community(connection, person_id) == reach.community:
                yield row
        elif row["died_on"] is None and reads.find_place_grid(connection, row["household"]) in reach.places:
            yield row


def _build_residents(
    connection: Connection, reach: _Reach, rows: list[Any], typed: str, *, today: date
) -> tuple[FoundResident, ...]:
    vault = get_person_settings().vault
    homes = PlaceStore.find(connection, {row["household"] for row in rows if row["household"]})
    names: dict[str, Name] = {code: each.value.name for code, each in homes.items()}

    def build(row: Any) -> FoundResident:
        name = decrypt_column(row["name"], row["person_id"], "name", vault)
        is_shown = reach.sees_names or fold_name(name) == fold_name(NUMBER.sub("", typed))
        has_age = row["died_on"] is None and row["birthday"] != UNKNOWN_BIRTHDAY
        return FoundResident(
            person_id=row["person_id"],
            name=name if is_shown else masking.mask_name(name),
            age=compute_age(row["birthday"], today) if has_age else None,
            phone=masking.mask_phone(decrypt_column(row["phone"], row["person_id"], "phone", vault)),
            household=row["household"],
            home=names.get(row["household"]),
            has_died=row["died_on"] is not None,
        )

    return tuple(map(build, rows))


def log_lookup(connection: Connection, principal: Principal, person_ids: list[UUID]) -> None:
    """Log each resident once a day for each searcher, so that typing does not flood the log."""
    if person_ids:
        params = {"ids": person_ids, "by": principal.subject, "reason": REASON}
        metrics.REVEALS.inc(len(connection.execute(_LOG, params).all()))


QUERIES = (answer_in_context(SearchRegister, search_register),)

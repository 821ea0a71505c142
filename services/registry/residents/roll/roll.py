"""Compiles rolls. Pure."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.crypto.merkle import Frontier, hash_leaf
from contracts import roll as contract
from contracts.governance.events import RollRequested
from contracts.registry.events import RollAnswered, RollEntry
from contracts.vocabulary import RollKind

NewId = Callable[[], UUID]


class Roll(msgspec.Struct, frozen=True, kw_only=True):
    """The summary of a compiled roll, without its entries."""

    roll_id: UUID
    vote_id: UUID
    place: str
    kind: RollKind
    as_of: date
    count: int
    area_hundredths_m2: int
    root: str
    answered_at: datetime
    places: tuple[str, ...] = ()
    election_id: UUID | None = None
    # The number of the election's rulings and revocations when the roll was compiled.
    rulings_followed: int | None = None


class Line(NamedTuple):
    """A roll entry, with the places that it represents and the organisations among its owners."""

    entry: RollEntry
    places: tuple[str, ...]
    organisations: tuple[UUID, ...] = ()


class Adult(NamedTuple):
    """A person aged eighteen or over, and their household."""

    household: str
    person_id: UUID


class Share(NamedTuple):
    """One owner of a unit at a place; `person_id` is None for an organisation."""

    unit_id: UUID
    place: str
    area_hundredths_m2: int
    owner_id: UUID
    person_id: UUID | None


def compile_adults(found: Iterable[Adult], new_id: NewId) -> list[Line]:
    """成年居民: compile one entry per person."""
    return [
        Line(RollEntry(entitlement_id=new_id(), electors=(each.person_id,)), (each.household,))
        for each in found
    ]


def compile_households(found: Iterable[Adult], new_id: NewId) -> list[Line]:
    """户: compile one entry per household, which any of its adults may use."""
    homes: dict[str, list[UUID]] = defaultdict(list)
    for each in found:
        homes[each.household].append(each.person_id)
    return [
        Line(RollEntry(entitlement_id=new_id(), electors=tuple(electors)), (household,))
        for household, electors in homes.items()
    ]


def compile_election(request: RollRequested, homes: Mapping[UUID, str | None], new_id: NewId) -> list[Line]:
    """选民名单: compile the entries of an election from the electors and their homes.

    An elector who lives elsewhere always gets an entry of their own, whose place is the community.
    """
    if request.kind is RollKind.REPRESENTATIVES:
        homes = {each: homes[each] for each in request.representatives or () if each in homes}
    residents = [Adult(home, person_id) for person_id, home in homes.items() if home is not None]
    added = [Adult(request.place, person_id) for person_id, home in homes.items() if home is None]
    entries_of = compile_households if request.kind is RollKind.HOUSEHOLDS else compile_adults
    return entries_of(residents, new_id) + compile_adults(added, new_id)


def compile_owners(found: Iterable[Share], new_id: NewId) -> list[Line]:
    """业主: compile one entry per set of owners, with the total area of the units that they own together.

    An organisation has no account: its entry counts, and it votes on paper. Source: Civil Code art. 278; the
    Supreme People's Court's interpretation, articles 8 and 9.
    """
    units: dict[UUID, list[Share]] = defaultdict(list)
    for share in found:
        units[share.unit_id].append(share)
    areas: dict[frozenset[UUID], int] = defaultdict(int)
    places: dict[frozenset[UUID], set[str]] = defaultdict(set)
    electors: dict[frozenset[UUID], tuple[UUID, ...]] = {}
    for shares in units.values():
        head = frozenset(share.owner_id for share in shares)
        areas[head] += shares[0].area_hundredths_m2
        places[head].add(shares[0].place)
        electors[head] = tuple(share.person_id for share in shares if share.person_id is not None)
    return [
        Line(
            RollEntry(entitlement_id=new_id(), electors=electors[head], area_hundredths_m2=area),
            tuple(sorted(places[head])),
            tuple(sorted(head - set(electors[head]))),
        )
        for head, area in areas.items()
    ]


def summarise(
    request: RollRequested,
    entries: Sequence[RollEntry],
    *,
    rulings_followed: int | None = None,
    now: datetime,
) -> Roll:
    """Return the summary of a complete roll: count, area and Merkle root."""
    tree = Frontier()
    for leaf in contract.encode_leaves(entries):
        tree = tree.with_leaf(hash_leaf(leaf))
    return Roll(
        roll_id=request.roll_id,
        vote_id=request.vote_id,
        place=request.place,
        kind=request.kind,
        as_of=request.as_of,
        count=len(entries),
        area_hundredths_m2=contract.sum_area(entries),
        root=tree.root.hex(),
        answered_at=now,
        places=request.places,
        election_id=request.election_id or None,
        rulings_followed=rulings_followed,
    )


def split_into_chunks(roll: Roll, entries: Sequence[RollEntry]) -> Iterator[RollAnswered]:
    """Yield the answer in chunks, with entries ordered by id; an empty roll has one chunk."""
    ordered = contract.sort_entries(entries)
    size = contract.MAX_ENTRIES
    chunks = max(1, -(-len(ordered) // size))
    for chunk in range(chunks):
        yield RollAnswered(
            roll_id=roll.roll_id,
            chunk=chunk + 1,
            chunks=chunks,
            entries=ordered[chunk * size : (chunk + 1) * size],
            count=roll.count,
            area_hundredths_m2=roll.area_hundredths_m2,
            root=roll.root,
            as_of=roll.as_of,
            at=roll.answered_at,
        )

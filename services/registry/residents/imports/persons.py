"""Compares persons in a file with those on record. Pure, except for new ids."""

from collections import defaultdict
from collections.abc import Container, Mapping, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID, uuid4

import msgspec

from chassis.yielding import iter_yielding
from contracts.registry.views.people import Relation
from services.registry.residents.imports.changes import Change, build_completion, build_correction
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.doubts import AmbiguityResolver
from services.registry.residents.imports.newcomer import Newcomer
from services.registry.residents.people.identity import DoubtfulPerson, Register, RegisteredPerson
from services.registry.residents.people.person import Household, Residence, merge_details


class ExistingRecords(NamedTuple):
    """The households, their heads and the persons on record that a file may refer to."""

    households: Mapping[str, Household]
    heads: Mapping[str, UUID]
    register: Register
    former_facts: Mapping[UUID, set[str]] = {}


class Outcome(NamedTuple):
    """The persons that a file adds, and the persons that it corrects.

    `other_phones` lists the rows whose phone number differs from the record and is not imported.
    `completions` are changes that only add missing facts; a community may make them without choosing to
    correct records. `matches` has the person on record for each row that names one.
    """

    newcomers: list[RegisteredPerson]
    changes: list[Change]
    other_phones: list[int]
    completions: list[Change]
    matches: dict[int, RegisteredPerson | None]


def compare_with_register(
    newcomers: Sequence[Newcomer],
    known: ExistingRecords,
    faults: Faults,
    *,
    community: str | None,
    today: date,
    correct: bool = False,
) -> Outcome:
    """Compare the rows with the register; return the persons to add and the persons to correct.

    Persons are corrected only if `correct` is true. Faults are recorded in `faults`. A former resident who
    returns keeps their id. Without a `community`, households of the whole district count.
    """
    fresh: dict[int, RegisteredPerson] = {}
    changes: dict[int, Change] = {}
    other_phones: list[int] = []
    done = set[UUID]()
    completions: dict[UUID, Change] = {}
    matches: dict[int, RegisteredPerson | None] = {}
    doubts = AmbiguityResolver(newcomers, known.register, known.households, correct=correct)
    for each in newcomers:
        if faults.has_fault(each.row):
            continue
        _check_household(each, known, faults, community=community, today=today)
        found = _find_match(each, known.register, done, faults, doubts)
        if faults.has_fault(each.row):
            continue
        matches[each.row] = found
        if fault := _find_match_fault(each, found, done, doubts):
            faults.add(each.row, *fault)
        elif found is not None and (found.household is not None or found.person.died_on is not None):
            change = build_correction(each, found, faults) if correct else None
            if change is not None:
                changes[each.row] = change
                done.add(found.person.person_id)
            elif each.person.phone not in {None, found.person.phone}:
                other_phones.append(each.row)
            if (
                community
                and not correct
                and (
                    completion := build_completion(
                        each, found, known.former_facts.get(found.person.person_id, ())
                    )
                )
            ):
                completions.setdefault(found.person.person_id, completion)
        else:
            arrival = _add_residence(each, found, known.households[each.household], faults, today=today)
            fresh[each.row] = arrival
            done.add(arrival.person.person_id)
            known.register.add(arrival)
    _check_heads(fresh, changes, set(known.heads), faults)
    related = fresh.keys() | {row for row, each in changes.items() if each.residence != each.before}
    for rows in iter_yielding(_group_by_home(newcomers)):
        _check_relatives(rows, related, known, faults)
    return Outcome([*fresh.values()], [*changes.values()], other_phones, [*completions.values()], matches)


def warn_of_occupied_homes(rows: Sequence[Newcomer], register: Register, faults: Faults) -> None:
    """Warn about each row whose home has residents on record, if the file names none of those residents."""
    occupied = register.list_households() - {
        each.household
        for each in rows
        for known in register.find_by_name(each.household, each.person.name)
        if known.household == each.household
    }
    for each in rows:
        if each.household in occupied:
            faults.warn(each.row, "home", "home_occupied")


def _find_match_fault(
    each: Newcomer, found: RegisteredPerson | None, done: set[UUID], doubts: AmbiguityResolver
) -> tuple[str, str] | None:
    """Return the column and fault code if a row conflicts with its match on record, else None.

    `done` holds the ids of the persons in earlier rows.
    """
    if found is not None and found.person.person_id in done:
        return each.known_by, "twice_in_the_file"
    if found is None or (found.household is None and found.person.died_on is None):
        if each.person.died_on is not None:
            return "died_on", "not_living"
        return ("name", "another_name") if doubts.may_be_renamed(each, done) else None
    if found.person.died_on is not None and (not doubts.correct or each.person.died_on is None):
        return each.known_by, "has_died"
    if found.latest is not None and found.latest.household == each.household:
        return None
    return None if doubts.corrects_household(each, found) else (each.known_by, "on_record_elsewhere")


def _check_heads(
    fresh: Mapping[int, RegisteredPerson], changes: Mapping[int, Change], heads: set[str], faults: Faults
) -> None:
    """Record a fault for each row that would give a household a second head.

    `heads` lists the households that already have a head.
    """
    heads -= {each.before.household for each in changes.values() if each.before.relation is Relation.HEAD}
    after = {row: each.latest for row, each in fresh.items()} | {
        row: each.residence for row, each in changes.items()
    }
    for row, residence in sorted(after.items()):
        if residence is None or residence.valid_to is not None or residence.relation is not Relation.HEAD:
            continue
        if residence.household in heads:
            faults.add(row, "relation", "household_has_head")
        heads.add(residence.household)


def _group_by_home(newcomers: Sequence[Newcomer]) -> list[list[Newcomer]]:
    homes = defaultdict[str, list[Newcomer]](list)
    for each in newcomers:
        homes[each.household].append(each)
    return [*homes.values()]


def _check_relatives(
    rows: Sequence[Newcomer], related: Container[int], known: ExistingRecords, faults: Faults
) -> None:
    """Record a fault for each row of a home that would be saved as a relative of the wrong head.

    A row's head is the nearest head above it in the file. `related` are the rows whose relation would be
    saved.
    """
    home = rows[0].household
    heads = [each for each in rows if each.relation is Relation.HEAD]
    accepted = {each.person.name for each in heads if not faults.has_fault(each.row)}
    if not accepted and home not in known.heads:
        return
    names = accepted or {
        each.person.name
        for each in rows
        for found in known.register.find_by_name(home, each.person.name)
        if found.person.person_id == known.heads[home]
    }
    own = heads[0] if heads else rows[0]
    # A refused head is often rewritten as "other", and the family below is left as it was.
    is_rewritten = not names and own.has_relation and own.relation is Relation.OTHER
    if not heads and not is_rewritten:
        return
    for each in rows:
        if each.relation is Relation.HEAD:
            own = each
        elif each.relation is not Relation.OTHER and each.row in related and own.person.name not in names:
            faults.add(each.row, "relation", "another_head")


def _find_match(
    each: Newcomer, register: Register, done: set[UUID], faults: Faults, doubts: AmbiguityResolver
) -> RegisteredPerson | None:
    """Return the person on record whom a row describes, or None. An unresolved ambiguity is a fault."""
    try:
        return register.find(each.person, each.household)
    except DoubtfulPerson as doubt:
        if (
            (doubt.column, doubt.code) == ("id_number", "on_record_otherwise")
            and doubt.namesake is not None
            and doubt.namesake.person.person_id in done
        ):
            # Two rows of a file with numbers of their own are two persons.
            return None
        if doubts.are_different_persons(each, doubt):
            return None
        if doubts.is_correction(each, doubt):
            return doubt.namesake
        faults.add(each.row, doubt.column, doubt.code)
        return None


def _add_residence(
    each: Newcomer, found: RegisteredPerson | None, household: Household, faults: Faults, *, today: date
) -> RegisteredPerson:
    """Return a person with their new residence.

    If the row has no date, the residence starts at the person's birth or when the household was created. For
    a returning resident, or with a date that cannot be read, it starts today.
    """
    if found is None:
        person = msgspec.structs.replace(each.person, person_id=uuid4())
        since = each.since or (today if each.has_unclear_date else max(household.valid_from, person.birthday))
    else:
        person = merge_details(found.person, each.person)
        since = each.since or today
        if found.latest is not None and since < (found.latest.valid_to or today):
            faults.add(each.row, "since", "before_leaving")
    residence = Residence(
        person_id=person.person_id, household=each.household, relation=each.relation, valid_from=since
    )
    return RegisteredPerson(person, residence, frozenset([each.household]))


def _check_household(
    each: Newcomer, known: ExistingRecords, faults: Faults, *, community: str | None, today: date
) -> None:
    """Record a fault if a row's household is unknown or elsewhere, or its start date is impossible."""
    household = known.households.get(each.household)
    if household is None or community not in (None, household.community):
        faults.add(each.row, "household", "unknown_household")
    elif each.since is not None and (each.since > today or not household.has_not_ended_by(each.since)):
        faults.add(each.row, "since", "out_of_range")

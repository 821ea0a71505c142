"""Compares a file with the data on record to find its changes and faults. Writes nothing."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.tables.cells import Cell
from chassis.tables.reader import Line, Table
from chassis.tables.values import normalise_code
from chassis.yielding import YieldingList
from contracts.registry.views.import_previews import ImportAnswer
from contracts.registry.views.people import ColumnRead, ImportKind, ImportReport, RowFault
from services.registry.residents.imports import contradictions, persons, plausibility, repository, units
from services.registry.residents.imports.addresses.merged import fill_addresses
from services.registry.residents.imports.addresses.preview import preview_new_places
from services.registry.residents.imports.addresses.rows import Placed, place_rows
from services.registry.residents.imports.changes import Change
from services.registry.residents.imports.columns import Asked, Faults
from services.registry.residents.imports.merged import fill_households
from services.registry.residents.imports.misplaced import question_columns
from services.registry.residents.imports.newcomer import Newcomer, parse_newcomer
from services.registry.residents.imports.persons import ExistingRecords
from services.registry.residents.imports.presence import get_column_role
from services.registry.residents.imports.salvage import salvage
from services.registry.residents.imports.screening import screen_owners, screen_residents
from services.registry.residents.imports.units import Deed
from services.registry.residents.imports.vacancies import find_newly_vacant_flats
from services.registry.residents.people import repository as people
from services.registry.residents.people.identity import RegisteredPerson
from services.registry.residents.people.person import Household
from services.registry.residents.people.settings import get_person_settings

# Yields the items that it is given, and may report how many there were.
type Pace[T] = Callable[[Iterable[T]], Iterable[T]]


class ImportOptions(NamedTuple):
    """The options of a comparison: the kind of file, whether to correct, the community and the date.

    Without a community, the file may be about the whole district. `present_rows` are the rows whose people
    are confirmed to be present, whatever a remark mentions. `estates` maps each misspelt estate name to the
    right one. `answers` settle the questions about doubtful cells. With `keeps_rows`, the plan has what a
    preview shows of each row.
    """

    kind: ImportKind
    correct: bool
    community: str | None
    today: date
    present_rows: frozenset[int] = frozenset()
    estates: Mapping[str, str] = {}
    answers: Mapping[str, ImportAnswer] = {}
    keeps_rows: bool = False


class Plan(NamedTuple):
    """The changes that a file would make, and the questions that it raises.

    The last four fields are for a preview: the rows of persons, the persons on record by row, the masked
    owners on record by unit, and the persons on record whom faulty rows contradict.
    """

    report: ImportReport
    newcomers: list[RegisteredPerson]
    changes: list[Change]
    deeds: list[Deed]
    placed: Placed
    vacant: Mapping[str, str] = {}
    asked: Mapping[str, Asked] = {}
    understood: Sequence[Newcomer] = ()
    matches: Mapping[int, RegisteredPerson | None] = {}
    former_owners: Mapping[str, str] = {}
    clashes: Mapping[int, UUID] = {}


def fill_lines(table: Table, kind: ImportKind, *, grid: str | None = None) -> list[Line]:
    """Return the rows of a file with the values of merged cells filled in. `grid` is the default grid."""
    is_roster = kind is ImportKind.PERSONS
    lines = fill_addresses(fill_households(table.lines) if is_roster else table.lines, homes=is_roster)
    if grid is None:
        return lines
    return YieldingList(line._replace(cells={"grid": Cell(grid), **line.cells}) for line in lines)


def compare_rows(
    connection: Connection, table: Table, lines: Sequence[Line], terms: ImportOptions, pace: Pace[Line]
) -> Plan:
    """Compare rows with the data on record and return the plan."""
    faults = Faults(terms.answers)
    placed = place_rows(
        connection,
        lines,
        faults,
        kind=terms.kind,
        community=terms.community,
        today=terms.today,
        estates=terms.estates,
    )
    compare = _compare_units if terms.kind is ImportKind.UNITS else _compare_persons
    found = compare(connection, table, placed, terms, faults, pace=pace)._replace(asked=faults.asked)
    if placed.directory is None or found.report.faults:
        return found
    return found._replace(
        report=msgspec.structs.replace(found.report, new_places=preview_new_places(placed.directory))
    )


def _compare_units(
    connection: Connection,
    table: Table,
    placed: Placed,
    terms: ImportOptions,
    faults: Faults,
    *,
    pace: Pace[Line],
) -> Plan:
    """Parse rows of property units, compare them with the records, and return the plan."""
    lines = plausibility.question_struck_cells(pace(placed.lines), faults)
    lines = screen_owners(lines, table.columns, faults, present_rows=terms.present_rows)
    parsed = units.parse_deeds(lines, faults, demo=get_person_settings().demo, today=terms.today)
    deeds = YieldingList(each._replace(place=placed.homes.get(each.place, each.place)) for each in parsed)
    known = repository.load_property(connection, deeds, placed.list_new_households())
    fresh = units.compare_deeds(deeds, known, faults, community=terms.community)
    report = _build_report(table, len(fresh), len(deeds), faults, terms)
    sold = [each.code for each in fresh if terms.keeps_rows and each.code in known.units]
    # An operator may not read the register.
    owners = (
        repository.describe_owners(connection, sold)
        if sold and terms.community
        else dict.fromkeys(sold, "****")
    )
    return Plan(report, [], [], fresh, placed, former_owners=owners)


def _compare_persons(
    connection: Connection,
    table: Table,
    placed: Placed,
    terms: ImportOptions,
    faults: Faults,
    *,
    pace: Pace[Line],
) -> Plan:
    """Parse rows of persons, compare them with the register, and return the plan."""
    today, demo = terms.today, get_person_settings().demo
    lines = _screen_roster(pace(placed.lines), table, terms, faults, demo=demo)
    parsed = (parse_newcomer(line, faults, demo=demo, today=today) for line in lines)
    newcomers = YieldingList(
        each._replace(household=placed.homes.get(each.household, each.household)) for each in parsed
    )
    known = _load_existing(connection, newcomers, placed.list_new_households())
    persons.warn_of_occupied_homes(newcomers, known.register, faults)
    contradictions.question_living_alone(newcomers, known.register, faults)
    contradictions.question_phones(newcomers, known.register, faults, correct=terms.correct)
    new, changes, other_phones, completions, matches = persons.compare_with_register(
        newcomers, known, faults, community=terms.community, today=today, correct=terms.correct
    )
    vacant = find_newly_vacant_flats(connection, placed, faults)
    report = _build_report(table, len(new), len(newcomers), faults, terms, corrected=len(changes))
    passed_over = tuple(sorted((*report.passed_over, *(line.number for line in placed.vacant))))
    report = msgspec.structs.replace(report, other_phones=tuple(other_phones), passed_over=passed_over)
    if not report.faults:
        report = msgspec.structs.replace(report, completed=len(completions), vacant=len(vacant))
    clashes = {row: each.person.person_id for row, each in matches.items() if each and faults.has_fault(row)}
    plan = Plan(report, new, changes + completions, [], placed, vacant, clashes=clashes)
    return plan._replace(understood=newcomers, matches=matches) if terms.keeps_rows else plan


def _screen_roster(
    lines: Iterable[Line], table: Table, terms: ImportOptions, faults: Faults, *, demo: bool
) -> Iterable[Line]:
    """Return the rows of a roster without the cells that are unusable or doubtful."""
    lines = screen_residents(
        plausibility.question_struck_cells(question_columns(lines, table, faults), faults),
        table.columns,
        faults,
        present_rows=terms.present_rows,
        demo=demo,
        takes_contacts=not terms.correct,
    )
    lines = plausibility.question_care_needs(lines, table.columns, faults)
    lines = salvage(lines, table.columns, faults, correct=terms.correct)
    stand_ins = plausibility.find_stand_in_birthdays(YieldingList(table.lines))
    return plausibility.question_identities(lines, stand_ins, faults, today=terms.today)


def compare_valid_rows(
    connection: Connection, table: Table, lines: Sequence[Line], terms: ImportOptions, pace: Pace[Line]
) -> Plan:
    """Return the plan for the valid rows only; its report lists the faults of the skipped rows."""
    found: list[RowFault] = []
    asked: dict[str, Asked] = {}
    clashes: dict[int, UUID] = {}
    while True:
        part = compare_rows(connection, table, lines, terms, pace)
        if not part.report.faults:
            break
        faulty = {each.row for each in part.report.faults}
        found += part.report.faults
        clashes |= part.clashes
        if terms.kind is ImportKind.UNITS:
            rest = _find_other_rows_of_faulty_units(part.placed.lines, faulty)
            found += [RowFault(row=row, column="code", code="rest_of_unit") for row in rest]
            faulty |= rest
        asked |= {key: each for key, each in part.asked.items() if each.row in faulty}
        lines = [line for line in lines if line.number not in faulty]
    faults = tuple(sorted(found, key=lambda each: (each.row, each.column)))
    return part._replace(
        report=msgspec.structs.replace(part.report, faults=faults),
        asked={**asked, **part.asked},
        clashes=clashes,
    )


def _find_other_rows_of_faulty_units(lines: Sequence[Line], faulty: set[int]) -> set[int]:
    """Return the other rows of each unit that has a faulty row.

    A unit is imported with all of its owners or not at all.
    """
    codes = {normalise_code(line.text("code") or "") for line in lines if line.number in faulty} - {""}
    return {line.number for line in lines if normalise_code(line.text("code") or "") in codes} - faulty


def _build_report(
    table: Table, new: int, read_: int, faults: Faults, terms: ImportOptions, *, corrected: int = 0
) -> ImportReport:
    """Build an import's report. If there are faults nothing is imported, so the counts are zero."""
    found, warnings = faults.list_faults(), faults.list_warnings()
    return ImportReport(
        kind=terms.kind,
        rows=len(table.lines),
        new=0 if found else new,
        known=0 if found else read_ - new - corrected,
        corrected=0 if found else corrected,
        faults=found,
        warnings=warnings,
        warned=len({each.row for each in warnings}),
        columns=describe_columns(table),
        passed_over=table.passed_over,
    )


def describe_columns(table: Table) -> tuple[ColumnRead, ...]:
    """Return how each column of a file was read."""
    return tuple(
        ColumnRead(heading=each.heading[:60], read_as=get_column_role(each)) for each in table.columns
    )


def _load_existing(
    connection: Connection, newcomers: list[Newcomer], new: dict[str, Household]
) -> ExistingRecords:
    """Load the households and persons on record that the rows may refer to; `new` are added homes."""
    households = {each.household for each in newcomers} - new.keys()
    register = people.load_register(connection, [each.person for each in newcomers], households)
    return ExistingRecords(
        households=people.load_households(connection, households | register.list_households()) | new,
        heads=people.find_heads(connection, [code for code in households if "\0" not in code]),
        register=register,
        former_facts=people.list_former_facts(connection, register.list_households()),
    )

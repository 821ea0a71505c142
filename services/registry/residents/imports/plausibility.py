"""Questions cells that can be read but are probably wrong. Pure.

Without the answer yes, the row or the cell is left out, and is reported under the question's code.
"""

import re
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import date

from chassis.tables.cells import Cell, compact
from chassis.tables.errors import Unreadable
from chassis.tables.heading import Column
from chassis.tables.reader import Line
from chassis.tables.values import normalise_id_number, parse_day
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.facts import FACT_COLUMNS, parse_facts, split_remark
from services.registry.residents.imports.presence import get_column_role
from services.registry.residents.imports.screening import list_phones
from services.registry.residents.people import id_number as numbers
from services.registry.residents.people.facts import CARE_NEEDS

_OPTIONAL = frozenset({"phone", "relation", "address", "since", "died_on", *FACT_COLUMNS})
_MAX_AGE = 120
# Where the clock of a database begins. Other first days of a year are doubted only if many rows share them.
_EPOCH = date(1970, 1, 1)
_MANY_AT_EPOCH, _MANY, _ONE_IN = 3, 5, 20
_NUMBER = re.compile(r"[-\d./年月日Xx]{6,}")


def question_struck_cells(lines: Iterable[Line], faults: Faults) -> Iterator[Line]:
    """Yield the rows without their crossed-out optional cells; ask about a row with any other such cell."""
    for line in lines:
        left_out: set[str] = set()
        if not line.struck <= _OPTIONAL:
            faults.confirm_row(line.number, "row", "struck_row")
        elif line.struck:
            # Of an old and a new phone in one cell, the right one is asked for.
            doubted = line.struck - ({"phone"} if len(list_phones(line.text("phone") or "")) > 1 else set())
            left_out = {
                each for each in sorted(doubted) if not faults.confirm(line.number, each, "struck_cell")
            }
        yield _without(line, left_out)


def question_care_needs(lines: Iterable[Line], columns: Sequence[Column], faults: Faults) -> Iterator[Line]:
    """Yield the rows without unconfirmed care needs from merged cells or from crossed-out remarks."""
    roles = {each.position: role for each in columns if (role := get_column_role(each))}
    for line in lines:
        kept = line
        for at in sorted({*line.marks.merged, *line.marks.struck}):
            column = roles.get(at)
            is_merged = at in line.marks.merged
            if column == "remark" and at < len(line.row):
                stated, rest = split_remark(line.row[at].text)
                code = "care_merged" if is_merged else "struck_cell"
                if stated.keys() & CARE_NEEDS and not faults.confirm(line.number, column, code):
                    kept = kept._replace(row=[*kept.row[:at], Cell(rest), *kept.row[at + 1 :]])
            elif column and is_merged and _states_care_need(line, column):
                is_confirmed = faults.confirm(line.number, column, "care_merged")
                kept = kept if is_confirmed else _without(kept, {column})
        yield kept


def _states_care_need(line: Line, column: str) -> bool:
    if column not in FACT_COLUMNS or column not in line.cells:
        return False
    facts, _ = parse_facts(Line(line.number, {column: line.cells[column]}), demo=True)
    return any(getattr(facts, need) for need in CARE_NEEDS)


def find_stand_in_birthdays(lines: Sequence[Line]) -> set[date]:
    """Return the placeholder birthdays: each 1 January that too many rows without an id number have."""
    days = Counter(_read_birthday(line) for line in lines if "id_number" not in line.cells)
    many = max(_MANY, len(lines) // _ONE_IN)
    new_years_days = (day for day in days if day and (day.month, day.day) == (1, 1))
    return {day for day in new_years_days if days[day] >= (_MANY_AT_EPOCH if day == _EPOCH else many)}


def question_identities(
    lines: Iterable[Line], stand_ins: Container[date], faults: Faults, *, today: date
) -> Iterator[Line]:
    """Yield the rows; record a fault for a number in place of a name, and question unlikely birthdays."""
    for line in lines:
        if _NUMBER.fullmatch(compact(line.text("name") or "")):
            faults.add(line.number, "name", "not_a_name")
        written = _read_birthday(line)
        proven = _read_birthday_of_number(line, today)
        kept = line
        if written and proven and written != proven:
            faults.confirm_row(line.number, "birthday", "differs_from_id_number")
            kept = _without(line, {"birthday"})
        day = proven or written
        is_too_old = day and (day.year + _MAX_AGE + 1, day.month, day.day) <= (
            today.year,
            today.month,
            today.day,
        )
        if is_too_old or (not proven and day in stand_ins):
            faults.confirm_row(line.number, "birthday", "unlikely_birthday")
        yield kept


def _read_birthday(line: Line) -> date | None:
    if text := line.text("birthday"):
        with suppress(Unreadable):
            return parse_day(text)
    return None


def _read_birthday_of_number(line: Line, today: date) -> date | None:
    cell = line.cells.get("id_number")
    if cell is None or "birthday" not in line.cells:
        return None
    number = numbers.convert_to_18_digits(normalise_id_number(cell.text))
    return None if numbers.find_fault(number, demo=True, today=today) else numbers.extract_birthday(number)


def _without(line: Line, columns: Container[str]) -> Line:
    if not columns:
        return line
    return line._replace(cells={name: cell for name, cell in line.cells.items() if name not in columns})

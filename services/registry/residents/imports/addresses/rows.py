"""Gives the rows that name their home by address the code of that home."""

import re
from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection

from chassis.tables.cells import Cell
from chassis.tables.reader import Line
from chassis.tables.values import normalise_code
from chassis.yielding import YieldingList
from contracts.registry.events import Tier
from contracts.registry.views.people import ImportKind, UnitUse
from services.registry.residents.imports.addresses import repository
from services.registry.residents.imports.addresses.directory import Directory
from services.registry.residents.imports.addresses.placing import Written, resolve_homes
from services.registry.residents.imports.columns import Faults, parse_use
from services.registry.residents.imports.facts import FACT_COLUMNS
from services.registry.residents.imports.layouts import ADDRESS
from services.registry.residents.people.person import Household

_CODES = {ImportKind.PERSONS: ("household",), ImportKind.UNITS: ("place", "code")}
_IS_ADDRESS = re.compile(r"[\u4e00-\u9fff#].*\d|\d.*[\u4e00-\u9fff#]|单元|^\d+-\d+-\d+$")
_LOOKED_AT = 100
_BLANK = Cell("")
SAYS_VACANT = frozenset({"空户", "空房", "空置", "空置房", "空关", "房屋空置", "闲置", "无人居住", "未入住"})
_NOBODY = frozenset({None, "空", "无人", *SAYS_VACANT})
_OF_A_HOME = frozenset({*ADDRESS, *FACT_COLUMNS, "household", "name"})


class Placed(NamedTuple):
    """The rows with the codes of their homes; `directory` is None if no row has an address.

    `homes` maps each code in lower case to the real code, because cells are read in lower case. `vacant`
    lists the rows of a roster that name a home but no person; each has that home as its `household`.
    """

    lines: Sequence[Line]
    directory: Directory | None = None
    homes: Mapping[str, str] = {}
    vacant: Sequence[Line] = ()

    def list_new_households(self) -> dict[str, Household]:
        """Return the homes that the rows add."""
        if (directory := self.directory) is None:
            return {}
        return {
            each.code: Household(each.code, each.valid_from, None, directory.find_community(each))
            for each in YieldingList(directory.added)
            if each.tier == Tier.HOUSEHOLD
        }


def place_rows(
    connection: Connection,
    lines: Sequence[Line],
    faults: Faults,
    *,
    kind: ImportKind,
    community: str | None,
    today: date,
    estates: Mapping[str, str] | None = None,
) -> Placed:
    """Find the home of each row that has an address and no code of a place; faults are recorded."""
    lines = YieldingList(lines)
    columns = _CODES[kind]
    codes = {normalise_code(text) for line in lines if (text := _read_code(line, columns))}
    known = repository.filter_known_codes(connection, codes) if codes else set()
    found = ((line.number, _read_address(line, columns, known, has_addresses=not codes)) for line in lines)
    written = {row: each for row, each in found if each is not None}
    if not written:
        return Placed(lines)
    directory = repository.load_directory(connection, today)
    homes = resolve_homes(written, directory, faults, community=community, estates=estates)
    vacant = set[int]()
    if kind is ImportKind.PERSONS:
        vacant = {line.number for line in lines if line.number in homes and _is_vacant(line)}
        placed = YieldingList(
            _replace_cells(line, household=homes.get(line.number, "")) if line.number in written else line
            for line in lines
            if line.number not in vacant
        )
    else:
        dwellings = repository.find_dwellings(connection, set(homes.values()))
        placed = YieldingList(
            _add_unit_codes(line, homes[line.number], dwellings) if line.number in homes else line
            for line in lines
            if line.number in homes or line.number not in written
        )
    empty = [_replace_cells(line, household=homes[line.number]) for line in lines if line.number in vacant]
    return Placed(placed, directory, {code.lower(): code for code in homes.values()}, empty)


def _is_vacant(line: Line) -> bool:
    name = line.text("name")
    return (
        (name and name.strip("()（）")) in _NOBODY
        and not (line.hidden or line.struck)
        and line.cells.keys() <= _OF_A_HOME
    )


def _read_code(line: Line, columns: Sequence[str]) -> str:
    return next(filter(None, map(line.text, columns)), "")


def _read_address(
    line: Line, columns: Sequence[str], known: Collection[str], *, has_addresses: bool
) -> Written | None:
    """Return the address cells of a row, or None if the row names its home by a known code.

    A roster's own household numbers are not codes of places.
    """
    code = _read_code(line, columns)
    if code and normalise_code(code) in known:
        return None
    written = Written._make([line.cells.get(name, _BLANK).text for name in Written._fields])
    if written.flat or written.home:
        return written
    if code:
        return written._replace(home=code) if _IS_ADDRESS.search(code[:_LOOKED_AT]) else None
    return written if any(written) or has_addresses else None


def _add_unit_codes(line: Line, home: str, dwellings: Mapping[str, str]) -> Line:
    """Return a property unit's row with its place and code filled in.

    A shop or a parking space keeps the code that the row gives it.
    """
    own = line.text("code") or ""
    if own.isascii() and own and parse_use(line.text("use") or "") not in {None, UnitUse.DWELLING}:
        return _replace_cells(line, place=home)
    return _replace_cells(line, place=home, code=dwellings.get(home, home))


def _replace_cells(line: Line, **texts: str) -> Line:
    return line._replace(cells={**line.cells, **{name: Cell(text) for name, text in texts.items()}})

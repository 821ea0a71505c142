"""Parses the cells of imported rows and collects their faults. Pure."""

import re
from collections.abc import Callable, Mapping
from typing import NamedTuple

from chassis.tables.cells import compact
from chassis.tables.errors import Unreadable
from chassis.tables.reader import Line
from chassis.tables.values import normalise_id_number
from contracts.registry.views.import_previews import ImportAnswer
from contracts.registry.views.people import IdKind, RowFault, UnitUse
from services.registry.residents.imports.facts import FACT_COLUMNS
from services.registry.residents.people import documents
from services.registry.residents.people.id_number import convert_to_18_digits

USES: dict[str, UnitUse] = {
    word: use
    for use, words in {
        UnitUse.DWELLING: "住宅 住房 普通住宅 成套住宅 居住 民用住宅",
        UnitUse.COMMERCIAL: "商业 商铺 店铺 门面 门市 商业用房 商业服务 非住宅 办公",
        UnitUse.PARKING: "车位 停车位 车库 地下车位 地下车库",
    }.items()
    for word in (use.value, *words.split())
}
_POWER = re.compile(r"\d(\.\d+)?E\+\d+", re.ASCII | re.IGNORECASE)
# What a spreadsheet shows instead of the result of a formula.
_FORMULA_FAILED = re.compile(r"#(N/A|REF!|VALUE!|NAME\?|DIV/0!|NULL!|NUM!|####*)", re.IGNORECASE)
# What a program saves in place of a character that the file's encoding does not have.
_LOST = re.compile("[?\ufffd]")
_NAMES = frozenset({"name", "address", "owner_name", "owner_organisation"})


class Asked(NamedTuple):
    """A question about a cell, and the answer that came with the file."""

    row: int
    column: str
    code: str
    answer: ImportAnswer | None


class Faults:
    """Collects the faults, warnings and questions in a file. A row with only warnings is still imported.

    `answers` are by the key of a question in `asked`, or by the code of all like questions.
    """

    def __init__(self, answers: Mapping[str, ImportAnswer] | None = None) -> None:
        self.answers = answers or {}
        self.asked = dict[str, Asked]()
        self.found: list[RowFault] = []
        self._warnings: list[RowFault] = []
        self._rows, self._cells = set[int](), set[tuple[int, str]]()

    def add(self, row: int, column: str, code: str) -> None:
        """Record a fault; only the first one in each cell is kept."""
        if (row, column) not in self._cells:
            self.found.append(RowFault(row=row, column=column, code=code))
            self._rows.add(row)
            self._cells.add((row, column))

    def warn(self, row: int, column: str, code: str) -> None:
        """Record a warning: the row is imported, but a cell is ignored or should be checked."""
        self._warnings.append(RowFault(row=row, column=column, code=code))

    def ask(self, row: int, column: str, code: str) -> ImportAnswer | None:
        """Record a question, and return its answer if it has one."""
        key = f"{row}.{column}.{code}"
        answer = self.answers.get(key) or self.answers.get(code)
        self.asked[key] = Asked(row, column, code, answer)
        return answer

    def confirm(self, row: int, column: str, code: str) -> bool:
        """Return whether a doubtful cell is confirmed; if not, warn that it is left out."""
        is_confirmed = self.ask(row, column, code) is ImportAnswer.YES
        if not is_confirmed:
            self.warn(row, column, code)
        return is_confirmed

    def confirm_row(self, row: int, column: str, code: str) -> None:
        """Record a fault for a doubtful row, unless it is confirmed."""
        if self.ask(row, column, code) is not ImportAnswer.YES:
            self.add(row, column, code)

    def list_warnings(self) -> tuple[RowFault, ...]:
        """Return the warnings about rows without a fault. Those about ordinary remarks come last."""
        found = (each for each in self._warnings if not self.has_fault(each.row))
        return tuple(sorted(found, key=lambda each: each.code == "remark_left_out"))

    def has_fault(self, row: int, *columns: str) -> bool:
        """Return whether a row has a fault; if `columns` are given, only faults in those columns count."""
        return any((row, column) in self._cells for column in columns) if columns else row in self._rows

    def check(self, line: Line) -> None:
        """Record a fault for a hidden row, columns that disagree, failed formulas and lost characters."""
        if line.hidden:
            self.add(line.number, "row", "hidden_row")
        for column in sorted(line.differing):
            self.add(line.number, column, "columns_differ")
        for column, cell in line.cells.items():
            if _FORMULA_FAILED.fullmatch(cell.text) and column not in FACT_COLUMNS:
                self.add(line.number, column, "formula_failed")
            elif column in _NAMES and _LOST.search(cell.text):
                self.add(line.number, column, "character_lost")

    def read_required(self, line: Line, column: str, read: Callable[[str], str] = str) -> str:
        """Return the content of a column, and record a fault if it is empty."""
        text = line.text(column)
        if text is None:
            self.add(line.number, column, "required")
        return read(text or "")

    def read[T](self, line: Line, column: str, read: Callable[[str], T | None], code: str) -> T | None:
        """Parse a cell; return None if it is empty or unreadable. An unreadable cell is a fault."""
        text = line.text(column)
        try:
            value = None if text is None else read(text)
        except Unreadable as error:
            self.add(line.number, column, error.code)
            return None
        if text is not None and value is None:
            self.add(line.number, column, code)
        return value

    def read_id_kind(self, line: Line, column: str) -> IdKind:
        """Return the kind of document that a cell names; an empty one means the identity card."""
        return self.read(line, column, documents.parse_id_kind, "not_a_document") or IdKind.IDENTITY_CARD

    def read_id_number(self, line: Line, column: str, kind: IdKind = IdKind.IDENTITY_CARD) -> str | None:
        """Return the identity number in a cell, or None.

        A numeric cell is recorded as a fault, because spreadsheets drop the last digits of long numbers.
        Shorter numbers lose no digits and are accepted: an old identity number of 15 digits, and a passport
        or permit number of the usual length.
        """
        cell = line.cells.get(column)
        if cell is None:
            return None
        written = normalise_id_number(cell.text)
        number = convert_to_18_digits(written)
        is_whole = number != written or len(number) == documents.USUAL_DIGITS.get(kind)
        if (cell.numeric and not is_whole) or _POWER.fullmatch(compact(cell.text)):
            self.add(line.number, column, "numeric_cell")
            return None
        return number

    def list_faults(self) -> tuple[RowFault, ...]:
        """Return the faults in the order of the rows."""
        return tuple(sorted(self.found, key=lambda each: (each.row, each.column)))


def parse_use(text: str) -> UnitUse | None:
    """Return the use of a property unit that a cell's text names, or None."""
    return USES.get(compact(text).lower())

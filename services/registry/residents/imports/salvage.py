"""Uses what it can of remarks and incomplete cells, and warns about the rest. Pure."""

import re
from calendar import monthrange
from collections.abc import Iterable, Iterator, Sequence

from chassis.tables.cells import Cell, compact
from chassis.tables.heading import Column
from chassis.tables.reader import Line
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.facts import mentions_care, split_remark
from services.registry.residents.imports.presence import RESIDENTS, PresenceReader, get_column_role
from services.registry.residents.imports.screening import SOMEBODY_ELSE

# 1941.1 is unclear: a spreadsheet shortens 1941.10 to it.
_MONTH = re.compile(r"((?:19|20)\d\d)(?!\.1$)[-./年](0?[1-9]|1[0-2])月?")


def salvage(
    lines: Iterable[Line], columns: Sequence[Column], faults: Faults, *, correct: bool
) -> Iterator[Line]:
    """Yield a roster's rows with incomplete cells repaired, and record a warning for each repair.

    Facts are taken from remarks, a birthday without a day gets one, and a damaged identity number is removed.
    """
    remarks = [
        (each.heading, PresenceReader([each], RESIDENTS))
        for each in columns
        if get_column_role(each) == "remark"
    ]
    for line in lines:
        if not remarks and "birthday" not in line.cells:
            yield line
            continue
        cells = dict(line.cells)
        if "birthday" in cells and _has_damaged_number(line):
            del cells["id_number"]
            faults.warn(line.number, "id_number", "number_left_out")
        month = _MONTH.fullmatch(compact(line.text("birthday") or ""))
        # An assumed day never corrects a known one. The month's last makes nobody an adult too early.
        if month and "id_number" not in cells and not correct:
            cells["birthday"] = Cell(f"{month[1]}-{month[2]}-{monthrange(int(month[1]), int(month[2]))[1]}")
            faults.warn(line.number, "birthday", "day_assumed")
        rest = "".join(
            text if SOMEBODY_ELSE.search(heading + text) else _take_facts(text, cells)
            for heading, reader in remarks
            for _, text in reader.iter_notes(line)
        )
        if rest:
            faults.warn(line.number, "remark", "care_left_out" if mentions_care(rest) else "remark_left_out")
        yield line._replace(cells=cells)


def _has_damaged_number(line: Line) -> bool:
    trial = Faults()
    trial.read_id_number(line, "id_number", trial.read_id_kind(line, "id_kind"))
    return trial.has_fault(line.number, "id_number")


def _take_facts(remark: str, cells: dict[str, Cell]) -> str:
    """Fill a row's empty cells with the facts that a remark states, and return the rest of the remark."""
    stated, rest = split_remark(remark)
    for field, word in stated.items():
        if field in cells:
            rest += word
        else:
            cells[field] = Cell(word)
    return rest

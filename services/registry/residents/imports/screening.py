"""Screens rows before parsing: rejects people who are gone, and drops invalid optional cells. Pure."""

import re
from collections.abc import Container, Iterable, Iterator, Sequence

from chassis.tables.cells import Cell, compact, to_half_width
from chassis.tables.errors import Unreadable
from chassis.tables.heading import Column
from chassis.tables.reader import Line, Table
from chassis.tables.values import is_phone, normalise_phone
from contracts.registry.views.import_previews import ImportAnswer
from contracts.registry.views.imports import RowMention
from contracts.registry.views.people import ImportKind
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.presence import OWNERS, RESIDENTS, Absence, PresenceReader
from services.registry.residents.imports.relations import parse_relation

QUESTION = "may_be_gone"
_MAX_NAME_LENGTH = 64
_OWN = re.compile(r"本人:?")
_OTHERS = (
    "儿子|女儿|子女|[长次其][子女]|儿媳|女婿|[孙侄][子女]"
    "|老伴|配偶|丈夫|妻子|[父母]亲|家属|亲属|邻居|监护人|房东"
)
SOMEBODY_ELSE = re.compile(_OTHERS)
_BORROWED = re.compile(rf"({_OTHERS}|非本人)的?(电话|手机|号码)|(电话|手机号?|号码)[是为系]其?({_OTHERS})")
_HOLDER = re.compile(rf"\(?([大二三小外]?(?:{_OTHERS}))的?(?:电话|手机|号码)?[:)]?")
_NUMBER = re.compile(r"\d{7,}")
_PHONES = re.compile(r"1\d\d[- ]?\d{4}[- ]?\d{4}|0\d{2,3}[-) ]?\d{7,8}")


def screen_owners(
    lines: Iterable[Line], columns: Sequence[Column], faults: Faults, *, present_rows: Container[int]
) -> Iterator[Line]:
    """Yield the rows of a property list, and record a fault for each owner who may have died."""
    reader = PresenceReader(columns, OWNERS, "owner_name")
    for line, absence in map(reader.read, lines):
        if absence is not None:
            _record_absence(absence, line.number, faults, code="owner_died", present_rows=present_rows)
        yield line


def screen_residents(
    lines: Iterable[Line],
    columns: Sequence[Column],
    faults: Faults,
    *,
    present_rows: Container[int],
    demo: bool,
    takes_contacts: bool = False,
) -> Iterator[Line]:
    """Yield the rows of a roster with unusable phones and relations removed; record faults and warnings.

    With `takes_contacts`, a phone that is marked as a relative's becomes the row's emergency contact, unless
    the row already has one. A cell with several phones is a question.
    """
    reader = PresenceReader(columns, RESIDENTS)
    of_others = [
        each.position for each in columns if SOMEBODY_ELSE.search(each.heading) and each.name == "phone"
    ]
    for line, absence in map(reader.read, lines):
        # A row with a date of death never makes a resident, and may record the death of one.
        if absence is not None and "died_on" not in line.cells:
            _record_absence(absence, line.number, faults, code="gone", present_rows=present_rows)
        cells = dict(line.cells)
        if "relation" in cells and not _is_relation(cells["relation"].text):
            del cells["relation"]
            faults.warn(line.number, "relation", "relation_left_out")
        if (cell := cells.pop("phone", None)) is not None:
            phone = _parse_phone_or_none(cell.text, demo=demo)
            is_borrowed = _is_borrowed(line, phone, reader, of_others)
            several = [] if phone else [each for each in list_phones(cell.text) if is_phone(each, demo=demo)]
            if phone is not None and not is_borrowed:
                cells["phone"] = Cell(phone)
            elif len(several) > 1 and cells.keys() & {"id_number", "birthday"}:
                _choose_phone(line.number, several, cells, faults, takes_contacts=takes_contacts)
            elif "id_number" in cells or "birthday" in cells:
                code = "phone_of_another" if is_borrowed else "phone_left_out"
                contact = _parse_contact(cell.text, demo=demo) if takes_contacts and is_borrowed else {}
                if contact and cells.keys().isdisjoint({"emergency_name", "emergency_phone"}):
                    cells, code = cells | contact, "phone_as_contact"
                faults.warn(line.number, "phone", code)
            elif is_borrowed:
                faults.add(line.number, "phone", "own_phone_needed")
            else:
                # Nothing else identifies this person, so the parser reports what is wrong with the phone.
                cells["phone"] = cell
        yield line if cells == line.cells else line._replace(cells=cells)


def list_phones(text: str) -> list[str]:
    """Return the different phone numbers in a text, as digits."""
    return [*dict.fromkeys(re.sub(r"\D", "", each) for each in _PHONES.findall(to_half_width(text)))]


def _choose_phone(
    row: int, phones: list[str], cells: dict[str, Cell], faults: Faults, *, takes_contacts: bool
) -> None:
    """Of several phones in a cell, keep the chosen one, and use the next as the emergency number.

    If any number is left over, the row gets a warning, and so stays in the result file.
    """
    answer = faults.ask(row, "phone", "two_phones")
    if answer in {ImportAnswer.FIRST, ImportAnswer.SECOND}:
        cells["phone"] = Cell(phones.pop(0 if answer is ImportAnswer.FIRST else 1))
    if takes_contacts and cells.keys().isdisjoint({"emergency_name", "emergency_phone"}):
        cells["emergency_phone"] = Cell(phones.pop(0))
    if phones:
        faults.warn(row, "phone", "other_phone_left_out" if "phone" in cells else "two_phones")


def collect_mentions(table: Table, kind: ImportKind, rows: Container[int]) -> tuple[RowMention, ...]:
    """Return the name in each of these rows, and the text which suggests that the person is gone."""
    wording, name = (RESIDENTS, "name") if kind is ImportKind.PERSONS else (OWNERS, "owner_name")
    reader = PresenceReader(table.columns, wording, name)
    return tuple(
        RowMention(row=line.number, name=(line.text(name) or "")[:_MAX_NAME_LENGTH], words=absence.text)
        for line, absence in (reader.read(each) for each in table.lines if each.number in rows)
        if absence is not None and not absence.is_certain
    )


def _record_absence(
    absence: Absence, row: int, faults: Faults, *, code: str, present_rows: Container[int]
) -> None:
    if absence.is_certain or row not in present_rows:
        faults.add(row, absence.column, code if absence.is_certain else QUESTION)


def _is_relation(text: str) -> bool:
    try:
        return parse_relation(text) is not None
    except Unreadable:
        return False


def _parse_phone_or_none(text: str, *, demo: bool) -> str | None:
    try:
        phone = normalise_phone(_OWN.sub("", compact(text)))
    except Unreadable:
        return None
    return phone if is_phone(phone, demo=demo) else None


def _parse_contact(text: str, *, demo: bool) -> dict[str, Cell]:
    """Parse a text with one phone number and optionally its owner into the cells of an emergency contact."""
    text = compact(text)
    phone = _parse_phone_or_none(_HOLDER.sub("", text, count=1), demo=demo)
    if phone is None:
        return {}
    holder = _HOLDER.search(text)
    return {"emergency_phone": Cell(phone)} | ({"emergency_name": Cell(holder[1])} if holder else {})


def _is_borrowed(line: Line, phone: str | None, reader: PresenceReader, of_others: Sequence[int]) -> bool:
    """Return whether the cell, its heading or a remark says that a phone belongs to somebody else.

    Such a phone is not stored, because its owner could sign in and vote as this person. `of_others` lists the
    columns whose heading says that the phone is somebody else's.
    """
    cell = line.cells["phone"]
    if SOMEBODY_ELSE.search(cell.text) or any(cell in line.row[at : at + 1] for at in of_others):
        return True
    remarks = (compact(text).replace("-", "") for _, text in reader.iter_notes(line))
    # A remark with another number is about that number.
    return any(_BORROWED.search(each) and set(_NUMBER.findall(each)) <= {phone} for each in remarks)

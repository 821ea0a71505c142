"""Describes the rows of a file as they were understood, and pages through them. Pure."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any
from uuid import UUID

import msgspec

from chassis.tables.reader import Line, Table
from chassis.yielding import iter_yielding
from contracts.registry.views.import_previews import (
    FieldChange,
    ImportQuestion,
    ImportQuestions,
    PreviewList,
    PreviewPage,
    PreviewRow,
    RowOutcome,
)
from contracts.registry.views.people import UNKNOWN_BIRTHDAY, RowFault
from services.registry.residents.imports.job import KeptQuestion, KeptRow
from services.registry.residents.imports.newcomer import Newcomer
from services.registry.residents.imports.plan import Plan
from services.registry.residents.imports.presence import get_column_role
from services.registry.residents.people.correction import mask_value
from services.registry.residents.people.facts import get_known_facts
from services.registry.residents.people.person import Person, Residence

PAGE_ROWS, MAX_QUOTE_LENGTH = 50, 64
_MAX_QUESTIONS = 100
_LONG_NUMBER = re.compile(r"(\d{3})(?:\d{4,}|[- ]\d{4}[- ])(\d{4})")
_MASKED_AS = {
    "emergency_name": "name",
    "emergency_phone": "phone",
    "owner_name": "name",
    "owner_id_number": "id_number",
}
# A correction of these is lost under the mask, so the file's own value is shown as it is.
_SHOWN_WHEN_CORRECTED = frozenset({"name", "birthday", "address"})
_ADDRESS = ("estate", "building", "doorway", "flat", "home")
_OF_A_LINE = (
    "name",
    "relation",
    "birthday",
    "id_number",
    "phone",
    "owner_name",
    "owner_organisation",
    "area_m2",
)
# These questions are about no single cell.
_QUOTES_HOME = frozenset({"row", "lives_alone"})


def get_name(line: Line) -> str:
    """Return the name of a row's resident or owner."""
    name = line.text("name") or line.text("owner_name") or ""
    return _LONG_NUMBER.sub(r"\1****\2", name)[:MAX_QUOTE_LENGTH]


def quote_cell(table: Table, line: Line, column: str) -> str:
    """Return the text of a cell, with long numbers masked."""
    words = line.text(column) or " ".join(
        line.row[each.position].text
        for each in table.columns
        if each.position < len(line.row) and get_column_role(each) == column
    )
    return _LONG_NUMBER.sub(r"\1****\2", words.strip())[:MAX_QUOTE_LENGTH]


def collect_questions(table: Table, lines: Iterable[Line], plan: Plan) -> tuple[KeptQuestion, ...]:
    """Return a plan's questions, except those whose row is left out for another reason."""
    by_row = {line.number: line for line in lines} if plan.asked else {}
    faulty = {each.row for each in plan.report.faults}
    reasons = {(each.row, each.code) for each in plan.report.faults}
    found = []
    for key, (row, column, code, answer) in iter_yielding(plan.asked.items()):
        if row not in faulty or (row, code) in reasons or answer is not None:
            line = by_row[row]
            words = _write_address(line) if column in _QUOTES_HOME else quote_cell(table, line, column)
            question = ImportQuestion(key=key, row=row, name=get_name(line), words=words, answer=answer)
            found.append(KeptQuestion(code, question))
    return tuple(found)


def group_questions(kept: Iterable[KeptQuestion]) -> tuple[ImportQuestions, ...]:
    """Return the questions by kind."""
    groups = defaultdict[str, list[ImportQuestion]](list)
    for each in kept:
        groups[each.code].append(each.question)
    return tuple(
        ImportQuestions(
            code=code,
            count=len(items),
            unanswered=sum(each.answer is None for each in items),
            items=tuple(sorted(items, key=lambda each: (each.answer is not None, each.row))[:_MAX_QUESTIONS]),
        )
        for code, items in sorted(groups.items())
    )


def select_page(rows: Sequence[KeptRow], shown: PreviewList, offset: int) -> PreviewPage:
    """Return a page of one of the lists of a preview."""
    listed = {each: [row for row in rows if each in row.lists] for each in PreviewList}
    page = listed[shown][offset : offset + PAGE_ROWS]
    return PreviewPage(
        totals={each.value: len(found) for each, found in listed.items()},
        items=tuple(msgspec.json.decode(each.view, type=PreviewRow) for each in page),
    )


def collect_rows(
    table: Table, lines: Iterable[Line], plan: Plan, homes: Mapping[str, str], *, only_noted: bool
) -> Iterator[KeptRow]:
    """Yield the rows of a preview; `homes` are the names of places by code."""
    notes = defaultdict[int, list[RowFault]](list)
    for each in (*plan.report.faults, *plan.report.warnings):
        notes[each.row].append(each)
    faulty = {each.row for each in plan.report.faults}
    vacant = {line.number for line in plan.placed.vacant}
    describer = _Describer(plan, homes)
    for line in iter_yielding(lines):
        noted = tuple(notes.get(line.number, ()))
        if not noted and (only_noted or line.number in vacant):
            continue
        row = describer.describe(line, is_faulty=line.number in faulty)
        lists = [PreviewList.ALL, *([PreviewList.CHANGED] if row.changes and not only_noted else [])]
        if noted:
            lists.append(PreviewList.FAULTY if line.number in faulty else PreviewList.WARNED)
            row.values["owner_name" if "owner_name" in line.cells else "name"] = get_name(line)
            quotes = {each.column: quote_cell(table, line, each.column) for each in noted}
            row = msgspec.structs.replace(row, notes=noted, quotes=quotes)
        known = plan.matches.get(line.number)
        names = (get_name(line), known.person.name if known else "")
        owners = (each.after or "" for each in row.changes if each.field == "owner_name")
        words = " ".join((*names, *owners, *row.quotes.values()))
        yield KeptRow(tuple(lists), words, msgspec.Raw(msgspec.json.encode(row)))


def list_shown_facts(plan: Plan) -> list[UUID]:
    """Return the persons whose stored facts a preview reveals, because the file replaces them."""
    on_record = {each.person.person_id: each.person.facts for each in plan.matches.values() if each}
    return [
        person.person_id
        for person, *_ in iter_yielding(plan.changes)
        if not get_known_facts(on_record[person.person_id]).items() <= get_known_facts(person.facts).items()
    ]


class _Describer:
    """Says what a plan does with each row."""

    def __init__(self, plan: Plan, homes: Mapping[str, str]) -> None:
        self._plan, self._homes = plan, homes
        self._people = {each.row: each for each in plan.understood}
        self._deeds = {row: deed for deed in plan.deeds for row in deed.rows}
        # Corrections come first among the changes.
        self._results: dict[object, tuple[RowOutcome, Person, Residence | None]] = {
            each.person.person_id: (
                RowOutcome.CORRECTED if at < plan.report.corrected else RowOutcome.COMPLETED,
                each.person,
                each.residence,
            )
            for at, each in enumerate(plan.changes)
        }
        on_record = {each.person.person_id for each in plan.matches.values() if each}
        for person, residence, _ in plan.newcomers:
            if person.person_id in on_record:
                self._results[person.person_id] = RowOutcome.NEW, person, residence

    def describe(self, line: Line, *, is_faulty: bool) -> PreviewRow:
        """Return a row without its notes. A faulty row shows its cells, since it was not understood."""
        if not is_faulty and line.number in self._people:
            return self._describe_person(self._people[line.number])
        values = {name: line.text(name) for name in _OF_A_LINE} | {"home": _write_address(line)}
        deed = None if is_faulty else self._deeds.get(line.number)
        if is_faulty:
            outcome = RowOutcome.FAULTY
        elif deed:
            outcome = RowOutcome.NEW
        else:
            outcome = RowOutcome.KNOWN
        changes: tuple[FieldChange, ...] = ()
        if deed is not None:
            values["home"] = self._homes.get(deed.place, values["home"])
            if (before := self._plan.former_owners.get(deed.code)) is not None:
                after = ", ".join(sorted(each.name for each in deed.owners))
                outcome = RowOutcome.CORRECTED
                changes = (FieldChange(field="owner_name", before=before, after=after),)
        return PreviewRow(row=line.number, outcome=outcome, values=_mask_all(values), changes=changes)

    def _describe_person(self, each: Newcomer) -> PreviewRow:
        values = self._list_values(each.person, each.household, each.relation if each.has_relation else None)
        known = self._plan.matches.get(each.row)
        outcome = RowOutcome.NEW if known is None else RowOutcome.KNOWN
        changes: tuple[FieldChange, ...] = ()
        if known is not None and (result := self._results.get(known.person.person_id)):
            outcome, person, residence = result
            assert residence is not None, "an import changes only people whom it gives a home"
            home = None if outcome is RowOutcome.NEW else known.latest
            before = self._list_values(
                known.person, *((home.household, home.relation) if home else (None, None))
            )
            after = self._list_values(person, residence.household, residence.relation)
            # Somebody who returns is not on the caller's register yet.
            mask = _hide if outcome is RowOutcome.NEW else _mask
            changes = tuple(
                FieldChange(
                    field=field,
                    before=mask(field, before.get(field)),
                    after=str(value) if field in _SHOWN_WHEN_CORRECTED else _mask(field, value),
                )
                for field, value in after.items()
                if value != before.get(field)
            )
        return PreviewRow(row=each.row, outcome=outcome, values=_mask_all(values), changes=changes)

    def _list_values(self, person: Person, household: str | None, relation: str | None) -> dict[str, Any]:
        return {
            "name": person.name,
            "home": household and self._homes.get(household, household),
            "relation": relation,
            "birthday": None if person.birthday == UNKNOWN_BIRTHDAY else person.birthday,
            "id_number": person.id_number,
            "phone": person.phone,
            "address": person.address,
            "died_on": person.died_on,
            **get_known_facts(person.facts),
        }


def _write_address(line: Line) -> str:
    written = " ".join(filter(None, map(line.text, _ADDRESS))) or line.text("household") or line.text("code")
    return _LONG_NUMBER.sub(r"\1****\2", written or "")[:MAX_QUOTE_LENGTH]


def _mask_all(values: Mapping[str, object]) -> dict[str, str]:
    return {
        field: text for field, value in values.items() if value is not None and (text := _mask(field, value))
    }


def _hide(_field: str, value: object) -> str | None:
    return None if value is None else "****"


def _mask(field: str, value: object) -> str | None:
    if value is None or isinstance(value, bool):
        return None if value is None else str(value).lower()
    if field in {"phone", "id_number"} and not any(map(str.isdigit, str(value))):
        # The cell of a faulty row holds no number to hide.
        return str(value)[:MAX_QUOTE_LENGTH]
    return mask_value(_MASKED_AS.get(field, field), str(value)[:MAX_QUOTE_LENGTH])

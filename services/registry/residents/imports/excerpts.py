"""Encrypts, opens and erases what the preview of an import quotes from its file."""

from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.crypto.transit import UnreadableFileError, seal_for
from chassis.tables.cells import compact
from chassis.tables.matching import Match
from chassis.tables.reader import Line, Table
from chassis.yielding import iter_yielding
from contracts.registry.views.import_previews import ImportQuestion
from contracts.registry.views.imports import RowMention, RowQuote
from contracts.registry.views.people import ImportKind, ImportReport
from services.registry.residents.imports import repository
from services.registry.residents.imports.job import MAX_BYTES, Excerpts, Job
from services.registry.residents.imports.misplaced import find_misplaced_columns
from services.registry.residents.imports.plan import Plan
from services.registry.residents.imports.presence import get_column_role
from services.registry.residents.imports.preview import collect_questions, collect_rows, get_name, quote_cell
from services.registry.residents.imports.screening import QUESTION, collect_mentions
from services.registry.residents.imports.undo.clashes import find_clashing_import
from services.registry.residents.people.settings import get_person_settings

_ALL = sa.text(
    "SELECT import_id, excerpts FROM import_job WHERE excerpts IS NOT NULL ORDER BY import_id FOR UPDATE"
)
_SAVE = sa.text("UPDATE import_job SET excerpts = :excerpts WHERE import_id = :import_id")
# A preview says more about each row than the file does.
_MAX_BYTES = 10 * MAX_BYTES


def collect_excerpts(
    connection: Connection, job: Job, match: Match, table: Table, lines: Sequence[Line], *, plan: Plan
) -> Excerpts:
    """Return what the page shows of a job. After a real import, that is only faults and warnings."""
    excerpts = Excerpts(
        match=match.view(get_column_role), quotes=_collect_quotes(table, lines, job.report or plan.report)
    )
    if not job.dry_run:
        return msgspec.structs.replace(
            excerpts, rows=tuple(collect_rows(table, lines, plan, {}, only_noted=True))
        )
    asked = {*job.present_rows, *(each.row for each in plan.report.faults if each.code == QUESTION)}
    return msgspec.structs.replace(
        excerpts,
        mentions=collect_mentions(table, job.kind, asked),
        rows=tuple(collect_rows(table, lines, plan, _name_homes(connection, plan), only_noted=False)),
        questions=collect_questions(table, lines, plan),
        misplaced=find_misplaced_columns(table) if job.kind is ImportKind.PERSONS else (),
        clash=find_clashing_import(connection, job.principal, plan.clashes.values()),
    )


def _name_homes(connection: Connection, plan: Plan) -> dict[str, str]:
    """Return the names of the homes that a plan mentions, by code."""
    added = {each.code: each.name_zh for each in plan.placed.directory.added} if plan.placed.directory else {}
    codes = {
        *(each.household for each in plan.understood),
        *(each.before.household for each in plan.changes),
        *(each.place for each in plan.deeds),
    }
    return added | repository.load_place_names(connection, codes - added.keys())


def _collect_quotes(table: Table, lines: Iterable[Line], report: ImportReport) -> tuple[RowQuote, ...]:
    """Return the name and the cell for each fault and warning. Long numbers are masked."""
    by_row = {line.number: line for line in lines}

    def quote(line: Line, column: str) -> RowQuote:
        return RowQuote(
            row=line.number, column=column, name=get_name(line), words=quote_cell(table, line, column)
        )

    return tuple(quote(by_row[each.row], each.column) for each in (*report.faults, *report.warnings))


def seal_excerpts(excerpts: Excerpts) -> bytes:
    """Encrypt excerpts."""
    return seal_for(get_person_settings().vault.recipient().public, msgspec.json.encode(excerpts))


def open_excerpts(sealed: bytes | None) -> Excerpts:
    """Decrypt excerpts. The result is empty if their encryption key has been retired."""
    if sealed is not None:
        with suppress(UnreadableFileError):
            opened = get_person_settings().vault.open_file(sealed, max_bytes=_MAX_BYTES)
            return msgspec.json.decode(opened, type=Excerpts)
    return Excerpts()


def erase_mentions(connection: Connection, texts: Collection[str]) -> None:
    """Remove the quoted rows that contain any of a person's names and numbers."""
    wanted = [compact(text) for text in texts]

    def is_unrelated(words: str) -> bool:
        plain = compact(words)
        return not any(text in plain for text in wanted)

    def stays(each: RowMention | ImportQuestion) -> bool:
        return is_unrelated(each.name + each.words)

    for import_id, sealed in connection.execute(_ALL).all():
        found = open_excerpts(bytes(sealed))
        kept = msgspec.structs.replace(
            found,
            mentions=tuple(filter(stays, found.mentions)),
            quotes=tuple(filter(stays, found.quotes)),
            questions=tuple(each for each in found.questions if stays(each.question)),
            rows=found.rows and tuple(each for each in iter_yielding(found.rows) if is_unrelated(each.words)),
        )
        if kept != found:
            connection.execute(_SAVE, {"import_id": import_id, "excerpts": seal_excerpts(kept)})

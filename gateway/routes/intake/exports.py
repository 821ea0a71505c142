"""Exports: lists of cases as files, which are written while they are fetched."""

from collections.abc import Iterator, Sequence
from typing import Any
from uuid import UUID

from flask import Response, stream_with_context
from marshmallow.validate import Length
from webargs.fields import DelimitedList

from chassis.local_time import to_local_day
from contracts.intake.commands.exports import ExportFilters, MakeExport
from contracts.intake.queries import GetExport, GetExportChunk
from contracts.intake.views.exports import ExportColumns, ExportReceipt, ExportState, ExportView
from gateway import case_file
from gateway.app_services import app_services, principal, send_command, send_query
from gateway.http.headers import command_id, derived_id
from gateway.http.refusals import ExportNotReady
from gateway.http.responses import answer
from gateway.routes.intake.notes import STAFF
from gateway.routes.intake.table import read_cases
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of
from gateway.schemas.fields import OneOf, Strict

routes = Routes("exports", "Lists of cases as files.")

_EXPORT = "/exports/<uuid:export_id>"
_CSV = "text/csv"
# In the body, the filters are fields beside the format.
_FILTERS = body_of(ExportFilters)
_BODY = body_of(MakeExport, without=("command_id", "export_id", "filters"), base=_FILTERS)
_COLUMNS = DelimitedList(
    OneOf(case_file.COLUMNS),
    load_default=lambda: list(case_file.COLUMNS),
    validate=Length(1, len(case_file.COLUMNS), error="length"),
    metadata={"description": "The file's columns in order, separated by commas. By default, all."},
)
_FILE = Strict.from_dict({"columns": _COLUMNS}, name="ExportFile")


@routes.view("GET", "/exports/columns", STAFF, answer=ExportColumns)
def export_columns() -> Response:
    """Return the columns that an export can have, with their Chinese headings."""
    return answer(ExportColumns(headings=case_file.COLUMNS))


@routes.view(
    "POST",
    "/exports",
    STAFF,
    public_api=True,
    body=_BODY,
    answer=ExportReceipt,
    status=202,
    problems=("too_many_exports",),
    headers=("Location",),
    example={"state": "archived", "community": "c01", "encoding": "gb18030"},
)
def make_export(body: dict[str, Any]) -> Response:
    """Export a view of `POST /cases/table`. You can have three exports in progress.

    The file has up to 500,000 rows, and can be fetched for a day.
    """
    command = command_id(principal().subject)
    filters = {name: body.pop(name) for name in ExportFilters.__struct_fields__ if name in body}
    receipt = send_command(
        MakeExport(
            command_id=command,
            export_id=derived_id(command, "export"),
            filters=ExportFilters(**filters),
            **body,
        )
    )
    return answer(receipt, status=202, location=f"/exports/{receipt.export_id}")


routes.query(_EXPORT, GetExport, STAFF, public_api=True, problems=("not_found",))


@routes.view(
    "GET",
    f"{_EXPORT}/file",
    STAFF,
    public_api=True,
    query=_FILE,
    binary=(_CSV,),
    problems=("not_found", "export_not_ready"),
)
def export_file(query: dict[str, Any], export_id: UUID) -> Response:
    """Return one of your exports as CSV: its cases as they are now, as far as you may read them.

    It names no reporter, and has no text or address of a confidential case.
    """
    export = send_query(GetExport(export_id=export_id))
    if export.state is not ExportState.READY:
        raise ExportNotReady(state=export.state)
    response = Response(
        stream_with_context(_write_file(export, query["columns"])),
        content_type=f"{_CSV}; charset={export.encoding}; header=present",
    )
    response.headers["Cache-Control"] = "private, no-store"
    day = to_local_day(export.requested_at)
    response.headers["Content-Disposition"] = f'attachment; filename="cases-{day}.csv"'
    return response


def _write_file(export: ExportView, columns: Sequence[str]) -> Iterator[bytes]:
    names = app_services().names.get() or {}
    yield case_file.encode_header(export, columns)
    for number in range(export.chunks):
        chunk = send_query(GetExportChunk(export_id=export.export_id, number=number))
        yield case_file.encode_rows(read_cases(chunk.case_ids), names, export, columns)

"""Background imports of large files of persons and units."""

from typing import Annotated, Any
from uuid import UUID

import msgspec
from flask import Response, request

from chassis.crypto.transit import Recipient, seal_for
from chassis.refusal import Invalid, NotFound
from contracts.registry.commands.imports import StartImport, UndoImport
from contracts.registry.queries.imports import (
    GetImport,
    GetImportFile,
    GetImportKey,
    GetImportSample,
    ListImports,
)
from contracts.registry.views.import_previews import ImportAnswer
from contracts.registry.views.import_undo import RecentImports
from contracts.registry.views.imports import ImportReceipt, ImportView
from contracts.registry.views.people import ImportKind
from contracts.tables import NO_CHOICE
from contracts.vocabulary import Role
from gateway.app_services import principal, send_command, send_query
from gateway.auth.access import only
from gateway.http.headers import command_id, derived_id
from gateway.http.parsing import get_only_file
from gateway.http.refusals import PayloadTooLarge
from gateway.http.responses import CSV, XLSX, answer, answer_with_table
from gateway.routes.registry.people import explain_faults
from gateway.routing.routes import Routes
from gateway.schemas.bodies import LongImportForm
from gateway.schemas.derived import query_of
from gateway.schemas.tables import pop_choice, pop_json
from gateway.settings import MIB

routes = Routes("imports", "Background imports of people and property units.")

_IMPORT = "/people/import-jobs/<uuid:import_id>"
_EDITORS = only(Role.COMMITTEE, Role.CLERK, Role.OPERATOR)
_EstateName = Annotated[str, msgspec.Meta(pattern=r"^[^\x00-\x1f]{1,200}$")]
_QuestionKey = Annotated[str, msgspec.Meta(pattern=r"^(\d{1,7}\.[a-z_]{1,40}\.)?[a-z_]{1,40}$")]
# Registry reads the file before it answers.
_TIMEOUT_S = 60.0
# In a request it grows by a third, and the broker takes 8 MB.
_MAX_PACKED_BYTES = 5 * MIB
_MAX_RESULT_BYTES = 64 * MIB


@routes.view("GET", "/people/import-samples/<kind>", _EDITORS, binary=(XLSX,), problems=("not_found",))
def import_sample(kind: str) -> Response:
    """Return an empty table (.xlsx) for `persons` or `units`; its second sheet explains the columns."""
    if kind not in list(ImportKind):
        raise NotFound
    return answer_with_table(send_query(GetImportSample(kind=ImportKind(kind))).content, f"{kind}.xlsx")


@routes.view(
    "POST",
    "/people/import-jobs",
    _EDITORS,
    public_api=True,
    form=LongImportForm,
    answer=ImportReceipt,
    status=202,
    problems=("too_many_imports", "unsupported_media_type", "key_reused", "not_found", "conflict"),
    headers=("Location",),
)
def start_import(form: dict[str, Any]) -> Response:
    """Import persons or units of your community in the background, from a file sent as the part `file`.

    Up to 50,000 rows and 20 MB, or 5 MB once compressed; a larger file is refused at once. All rows are
    imported, or none. With `skip_faulty`, the valid rows are imported and the others are returned in the
    result file. With `dry_run` nothing is imported. With `correct`, persons on record are updated where the
    file differs. An operator imports for the whole district, without `correct`.

    With `undoes` and no file, that import is undone in the background, within 30 days and as far as it lies
    in your community. `GET /people/import-jobs` shows what that would do, and afterwards what it did.
    """
    command = command_id(principal().subject)
    if undoes := form.pop("undoes", None):
        if request.files or form["dry_run"]:
            raise Invalid("an import is undone without a file or a dry run", field="undoes")
        receipt = send_command(UndoImport(command_id=command, import_id=UUID(undoes)))
        return answer(receipt, status=202, location=f"/people/import-jobs?import_id={receipt.import_id}")
    file = get_only_file(request)
    content = seal_for(send_query(GetImportKey()).public, file.stream.read())
    if len(content) > _MAX_PACKED_BYTES:
        raise PayloadTooLarge(limit_bytes=_MAX_PACKED_BYTES)
    if (choice := pop_choice(form)) != NO_CHOICE:
        form["choice"] = choice
    if estates := pop_json(form, "estates", dict[_EstateName, _EstateName]):
        form["estates"] = estates
    if answers := pop_json(form, "answers", dict[_QuestionKey, ImportAnswer]):
        form["answers"] = answers
    message = StartImport(
        command_id=command, import_id=derived_id(command, "import"), content=content, **form
    )
    receipt = send_command(message, timeout_s=_TIMEOUT_S)
    return answer(receipt, status=202, location=f"/people/import-jobs/{receipt.import_id}")


@routes.view(
    "GET",
    "/people/import-jobs",
    _EDITORS,
    public_api=True,
    query=query_of(ListImports),
    answer=RecentImports,
    problems=("not_found",),
)
def list_imports(query: dict[str, Any]) -> Response:
    """List the imports that changed your community's register, newest first, and who has undone them.

    With `import_id`, only that import is returned, with what undoing it would do and what would stay.
    `before` continues the list after the import with that id. An operator sees the whole district's imports.
    """
    return answer(send_query(ListImports(**query), timeout_s=_TIMEOUT_S))


@routes.view(
    "GET",
    _IMPORT,
    _EDITORS,
    public_api=True,
    query=query_of(GetImport, without={"import_id"}),
    answer=ImportView,
    problems=("not_found",),
)
def get_import(query: dict[str, Any], import_id: UUID) -> Response:
    """Return the progress of one of your imports, and the errors in its rows.

    `rows` and `offset` choose the page of the preview.
    """
    found = send_query(GetImport(import_id=import_id, **query))
    if (page := found.preview) is not None:
        rows = tuple(msgspec.structs.replace(each, notes=explain_faults(each.notes)) for each in page.items)
        found = msgspec.structs.replace(found, preview=msgspec.structs.replace(page, items=rows))
    faults, warnings = explain_faults(found.faults), explain_faults(found.warnings)
    return answer(msgspec.structs.replace(found, faults=faults, warnings=warnings))


@routes.view(
    "GET",
    f"{_IMPORT}/file",
    _EDITORS,
    public_api=True,
    binary=(CSV,),
    problems=("not_found", "import_not_finished"),
)
def import_file(import_id: UUID) -> Response:
    """Return the result of one of your imports: how each column was read, and the rows with errors.

    The rows appear as in your file, with their number and error. Correct them and import this file.
    """
    reader = Recipient()
    found = send_query(GetImportFile(import_id=import_id, reader=reader.public), timeout_s=_TIMEOUT_S)
    content = reader.open(found.content, max_bytes=_MAX_RESULT_BYTES)
    return answer_with_table(content, f"import-{import_id}.csv")

"""Changes of the district's reference data, for its operators."""

from typing import Any
from uuid import UUID

from flask import Response, request
from msgspec.structs import replace

from chassis.refusal import NotFound
from contracts.intake.queries import CountOpenCases
from contracts.registry.commands import reference
from contracts.registry.queries.reference import (
    CheckYear,
    ExportCommunities,
    ExportReference,
    GetReferenceJob,
    ListReferenceChanges,
)
from contracts.registry.views.category_sheets import CategoryChoices
from contracts.registry.views.reference import (
    CalendarView,
    ReferenceJobView,
    ReferenceKind,
    ReferenceRefusal,
)
from contracts.registry.views.units import UnitChoices
from contracts.vocabulary import Role
from gateway.app_services import principal, send_command, send_query
from gateway.auth.access import only
from gateway.http.errors import document, wants_chinese
from gateway.http.headers import command_id, derived_id
from gateway.http.parsing import get_only_file
from gateway.http.responses import CSV, answer, answer_with_table
from gateway.routing.routes import Routes
from gateway.schemas.bodies import ReferenceJobForm, YearForm
from gateway.schemas.tables import pop_choice, pop_json

routes = Routes("reference changes", "Changes to places, categories, departments and working days.")

_OPERATOR = only(Role.OPERATOR)
_PROBLEMS = ("unfit_reference", "key_reused")
_TIMEOUT_S = 30.0
_TABLES: dict[str, ExportReference | ExportCommunities] = {
    "categories": ExportReference(kind=ReferenceKind.CATEGORY),
    "communities": ExportCommunities(),
    "departments": ExportReference(kind=ReferenceKind.DEPARTMENT),
    "places": ExportReference(kind=ReferenceKind.PLACE),
}

routes.query("/reference/changes", ListReferenceChanges, _OPERATOR)
routes.query("/reference/open-cases", CountOpenCases, _OPERATOR)
routes.command(
    "/reference/places",
    reference.DefinePlace,
    _OPERATOR,
    problems=_PROBLEMS,
    example={
        "code": "c01-g09",
        "on": "2027-01-01",
        "tier": "grid",
        "parent": "c01",
        "name_zh": "第九网格",
        "name_en": "Grid 9",
    },
)
routes.command(
    "/reference/places/<code>/removal",
    reference.RemovePlace,
    _OPERATOR,
    problems=(*_PROBLEMS, "not_found"),
    example={},
)
routes.command(
    "/reference/categories",
    reference.DefineCategory,
    _OPERATOR,
    problems=_PROBLEMS,
    example={"code": "0101", "on": "2027-01-01", "name_zh": "垃圾暴露", "name_en": "rubbish"},
)
routes.command(
    "/reference/departments",
    reference.DefineDepartment,
    _OPERATOR,
    problems=(*_PROBLEMS, "unknown_department"),
    example={"code": "CGJ", "on": "2027-01-01", "name_zh": "城市管理局", "name_en": "City management"},
)
routes.command(
    "/reference/working-hours",
    reference.SetWorkingHours,
    _OPERATOR,
    problems=_PROBLEMS,
    example={"on": "2027-06-01", "hours": "08:30-12:00,14:30-18:00"},
)
routes.command(
    "/calendar/<int(fixed_digits=4):year>",
    reference.PublishYear,
    _OPERATOR,
    problems=("key_reused",),
    example={"holidays": ["2027-01-01"], "working_weekends": ["2027-02-20"]},
)


@routes.view(
    "POST",
    "/reference/jobs",
    _OPERATOR,
    public_api=True,
    form=ReferenceJobForm,
    answer=ReferenceJobView,
    status=202,
    problems=("too_many_imports", "unsupported_media_type", "key_reused"),
    headers=("Location",),
)
def start_reference_job(form: dict[str, Any]) -> Response:
    """Add and change places, categories, departments and outlines from a file, sent as the part `file`.

    The job applies all rows, or none. `on` is the day on which the changes take effect, today by default.
    With `dry_run` nothing is changed, and the job lists what would change. docs/operator/imports.md
    describes the columns.
    """
    command = command_id(principal().subject)
    content = get_only_file(request).stream.read()
    job_id = derived_id(command, "reference job")
    form["choice"] = pop_choice(form)
    form["categories"] = pop_json(form, "categories", CategoryChoices)
    form["units"] = pop_json(form, "units", UnitChoices)
    message = reference.StartReferenceJob(command_id=command, job_id=job_id, content=content, **form)
    receipt = send_command(message, timeout_s=_TIMEOUT_S)
    return answer(receipt, status=202, location=f"/reference/jobs/{job_id}")


@routes.view(
    "GET",
    "/reference/jobs/<uuid:job_id>",
    _OPERATOR,
    public_api=True,
    answer=ReferenceJobView,
    problems=("not_found",),
)
def reference_job(job_id: UUID) -> Response:
    """Return the progress of your file of reference data, then what it changes or why it is refused."""
    found = send_query(GetReferenceJob(job_id=job_id))
    if found.refusal is None:
        return answer(found)
    more = found.more_refusals and tuple(map(_translate, found.more_refusals))
    return answer(replace(found, refusal=_translate(found.refusal), more_refusals=more))


def _translate(refusal: ReferenceRefusal) -> ReferenceRefusal:
    said = document(refusal.code, detail=refusal.detail, fields=refusal.fields, chinese=wants_chinese())
    return replace(refusal, detail=said.detail or said.title)


@routes.view("GET", "/reference/tables/<table>", _OPERATOR, binary=(CSV,), problems=("not_found",))
def reference_table(table: str) -> Response:
    """Return the current `categories`, `departments` or `places` as a file, to edit and upload again.

    `communities` lists street offices, communities and grids by name alone.
    """
    if table not in _TABLES:
        raise NotFound
    # Excel recognises UTF-8 by its byte order mark.
    return answer_with_table(send_query(_TABLES[table]).content.encode("utf-8-sig"), f"{table}.csv")


@routes.view(
    "POST",
    "/calendar",
    _OPERATOR,
    form=YearForm,
    answer=CalendarView,
    problems=(*_PROBLEMS, "unsupported_media_type"),
)
def load_year(form: dict[str, Any]) -> Response:
    """Publish the working days of a year from a file, sent as the part `file`.

    It is the State Council's notice as text, web page or Word file, or a table with the columns `date` and
    `works`. A file with only some holidays changes only those. With `dry_run` nothing is published.
    """
    command = command_id(principal().subject)
    content = get_only_file(request).stream.read()
    if form["dry_run"]:
        return answer(send_query(CheckYear(content=content)))
    return answer(send_command(reference.LoadYear(command_id=command, content=content)))

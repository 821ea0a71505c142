"""The bulletin as a Word document and as a workbook, and its template."""

from datetime import datetime
from typing import Any
from urllib.parse import quote

import msgspec
from flask import Response, request

from contracts.intake.bulletin import GetBulletin
from contracts.intake.views.bulletin import Bulletin
from contracts.vocabulary import Role
from gateway.app_services import app_services, principal, system_time
from gateway.auth.access import DISTRICT, only
from gateway.bulletin.document import try_template, write_document
from gateway.bulletin.filling import MAX_TEMPLATE_BYTES
from gateway.bulletin.wording import format_period
from gateway.bulletin.workbook import write_tables
from gateway.bulletin_facts import fetch_bulletin
from gateway.http.parsing import get_only_file
from gateway.http.responses import answer
from gateway.routing.routes import Routes
from gateway.schemas.bodies import TemplateForm
from gateway.schemas.derived import query_of

routes = Routes("bulletin files", "The bulletin as a Word document and as a workbook, and its template.")

_OPERATOR = only(Role.OPERATOR)
_PERIOD = query_of(GetBulletin, without=("place_names",))
_TEMPLATE = "/figures/bulletin-template"
_TYPES = {
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}


class BulletinTemplate(msgspec.Struct, frozen=True, kw_only=True):
    """When the district's own template was uploaded; null while the built-in one is in force."""

    uploaded_at: datetime | None


@routes.view(
    "GET",
    "/figures/bulletin.docx",
    DISTRICT,
    query=_PERIOD,
    binary=(_TYPES["docx"],),
    problems=("invalid", "unfit_template"),
)
def bulletin_document(query: dict[str, Any]) -> Response:
    """Return a period's bulletin as a Word document. A frozen month keeps the template of that time."""
    bulletin = fetch_bulletin(**query)
    template = app_services().templates.find(bulletin.frozen_at).read()
    return _answer_with_file(write_document(bulletin, template), "docx", *_name_file(bulletin, "通报"))


@routes.view(
    "GET", "/figures/bulletin.xlsx", DISTRICT, query=_PERIOD, binary=(_TYPES["xlsx"],), problems=("invalid",)
)
def bulletin_workbook(query: dict[str, Any]) -> Response:
    """Return the tables of a period's bulletin as a workbook, with a sheet for each."""
    bulletin = fetch_bulletin(**query)
    return _answer_with_file(write_tables(bulletin), "xlsx", *_name_file(bulletin, "统计表"))


@routes.view("GET", _TEMPLATE, _OPERATOR, answer=BulletinTemplate)
def bulletin_template() -> Response:
    """Say which template of the bulletin is in force."""
    template = app_services().templates.find()
    return answer(BulletinTemplate(uploaded_at=template.chosen_at if template.content else None))


@routes.view("GET", f"{_TEMPLATE}.docx", _OPERATOR, binary=(_TYPES["docx"],))
def bulletin_template_file() -> Response:
    """Return the template that is in force."""
    return _answer_with_file(app_services().templates.find().read(), "docx", "bulletin-template", "通报模板")


@routes.view(
    "POST",
    _TEMPLATE,
    _OPERATOR,
    form=TemplateForm,
    answer=BulletinTemplate,
    problems=("unfit_template", "unsupported_media_type"),
)
def replace_bulletin_template(form: dict[str, Any]) -> Response:  # noqa: ARG001 - it has nothing but the file
    """Replace the bulletin's template with the form's part `file`, a .docx of at most 2 MB.

    It is first filled with sample bulletins, and refused with `unfit_template` if that fails.
    """
    content = get_only_file(request).stream.read(MAX_TEMPLATE_BYTES + 1)
    try_template(content)
    app_services().templates.add(content, account_id=principal().subject, at=system_time())
    return bulletin_template()


@routes.view("DELETE", _TEMPLATE, _OPERATOR, status=204)
def restore_bulletin_template() -> Response:
    """Go back to the built-in template."""
    app_services().templates.add(None, account_id=principal().subject, at=system_time())
    return Response(status=204)


def _name_file(bulletin: Bulletin, kind: str) -> tuple[str, str]:
    """Return the ASCII name and the Chinese name of a download, without an extension."""
    period = format_period(bulletin.since, bulletin.until)
    return f"bulletin-{bulletin.since}", f"{period}群众诉求办理情况{kind}"


def _answer_with_file(content: bytes, extension: str, ascii_name: str, name: str) -> Response:
    response = Response(content, content_type=_TYPES[extension])
    response.headers["Cache-Control"] = "private, no-store"
    response.headers["Content-Disposition"] = (
        f"attachment; filename=\"{ascii_name}.{extension}\"; filename*=UTF-8''{quote(name)}.{extension}"
    )
    return response

"""Fills a Word template in a subprocess, and turns its failures into refusals."""

from typing import Any, ClassVar, Literal

import msgspec

from chassis.refusal import Refusal, Unavailable
from chassis.tables.isolation import run_isolated

MAX_TEMPLATE_BYTES = 2 * 1024 * 1024
MAX_UNPACKED_BYTES = 10 * MAX_TEMPLATE_BYTES
CHART_SHEET = "Sheet1"
_PROGRAM = ("-m", "gateway.bulletin.filling_program")
_WITHIN_S = 20.0


class UnfitTemplate(Refusal):
    """The bulletin's template cannot be filled."""

    code: ClassVar[str] = "unfit_template"


class Chart(msgspec.Struct, frozen=True, kw_only=True):
    """The names along a chart's axis, the title and values of each series, and all that as a workbook."""

    names: list[str]
    series: list[tuple[str, list[int]]]
    workbook: bytes


class Draft(msgspec.Struct, frozen=True, kw_only=True):
    """What one document says."""

    fields: dict[str, Any]
    chart: Chart


class Job(msgspec.Struct, frozen=True, kw_only=True):
    """A template and the drafts to fill it with. A trial also examines the template's fields."""

    template: bytes
    drafts: list[Draft]
    is_trial: bool = False


class Filled(msgspec.Struct, frozen=True, kw_only=True, tag=True):
    """The result of a job that succeeded: one .docx file for each of its drafts, in their order."""

    documents: list[bytes]


class Fault(msgspec.Struct, frozen=True, kw_only=True, tag=True):
    """Why a template cannot be filled, with the `text` that shows where."""

    cause: Literal[
        "not_word", "too_large", "active", "no_fields", "syntax", "unknown_field", "endless", "failed"
    ]
    text: str = ""


_CAUSES = {
    "not_word": "this is no .docx file; save it as a Word document (.docx) without a password",
    "too_large": "a template has at most 2 MB, and 20 MB unpacked; use smaller pictures and embed no fonts",
    "active": "it has macros, embedded objects or links to files elsewhere; remove them",
    "no_fields": "it has no fields, like a finished bulletin; download the template and edit that",
    "endless": "filling it takes too long or too much memory; check its loops",
}
_QUOTED_AS = {"syntax": "paragraph", "unknown_field": "unknown_field", "failed": "error"}


def run_job(job: Job) -> list[bytes]:
    """Return the document of each draft. Raises: UnfitTemplate, Unavailable."""
    if len(job.template) > MAX_TEMPLATE_BYTES:
        raise UnfitTemplate(_CAUSES["too_large"])
    written = run_isolated(_PROGRAM, msgspec.msgpack.encode(job), within_s=_WITHIN_S)
    try:
        result: Filled | Fault = msgspec.msgpack.decode(written, type=Filled | Fault)
    except msgspec.DecodeError:
        # The subprocess was killed. Outside a trial, the template is known to work, so the machine is busy.
        if not job.is_trial:
            raise Unavailable("the bulletin was not written in time; try again") from None
        result = Fault(cause="endless")
    if isinstance(result, Filled):
        return result.documents
    if result.cause in _QUOTED_AS:
        raise UnfitTemplate(**{_QUOTED_AS[result.cause]: result.text})
    raise UnfitTemplate(_CAUSES[result.cause])

"""A program that fills a Word template, with limited memory and time.

A template is a program too, and anybody may have written it. Only this process loads the libraries for it.
"""

import io
import os
import re
import resource
import sys
import zipfile
from collections.abc import Mapping, Sequence
from typing import Any

import msgspec
from docx.opc.oxml import serialize_part_xml
from docx.oxml import parse_xml
from docx.oxml.ns import qn
from docxtpl import DocxTemplate
from jinja2 import StrictUndefined, TemplateSyntaxError, UndefinedError
from jinja2.sandbox import ImmutableSandboxedEnvironment
from markupsafe import Markup, escape

from gateway.bulletin.filling import CHART_SHEET, MAX_UNPACKED_BYTES, Chart, Fault, Filled, Job

_MEMORY_BYTES = 512 * 1024 * 1024
_CPU_S = 10
_EXCERPT_LENGTH = 30
_CHART = re.compile(r"word/charts/chart[^/]*\.xml")
_CHART_DATA = re.compile(r"word/embeddings/[^/]*\.xlsx")
_PROGRAMS = re.compile(r"vbaProject|activeX|embeddings/.*\.(?!xlsx$)\w+$", re.IGNORECASE)
# Word notes the local file that a document was made from, which is harmless.
_LOCAL = re.compile(r"file:///[A-Za-z]:|[\w. -]+$")
_TEXT = re.compile(r"word/(document|header\d*|footer\d*|footnotes)\.xml")
_MARK = re.compile(r"\{\{[^{}]*\}\}|\{%[^{}]*%\}|\{#[^{}]*#\}")
_BLOCK_MARK = re.compile(r"\{%(p|tr|tc) ")
_SAVED_AT = re.compile(rb"<dcterms:(created|modified)\b.*?</dcterms:\1>")


class UnfitError(Exception):
    """The template cannot be filled; the argument is a `Fault`."""


def fill(job: Job) -> Filled:
    """Return the document of each draft. Raises: UnfitError, and whatever the template causes."""
    _check_package(job.template)
    environment = ImmutableSandboxedEnvironment(undefined=StrictUndefined, finalize=_as_text)
    if job.is_trial:
        _check_marks(_unpack(job.template))
        _check_fields(DocxTemplate(io.BytesIO(job.template)), environment, job.drafts[0].fields)
    documents = []
    for draft in job.drafts:
        template = DocxTemplate(io.BytesIO(job.template))
        file = io.BytesIO()
        template.render(draft.fields, environment, autoescape=True)
        template.save(file)
        documents.append(_pack(_draw_chart(_unpack(file.getvalue()), draft.chart)))
    return Filled(documents=documents)


def _check_package(content: bytes) -> None:
    """Check that a file is a Word document that runs and fetches nothing. Raises: UnfitError."""
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as package:
            if sum(each.file_size for each in package.infolist()) > MAX_UNPACKED_BYTES:
                raise UnfitError(Fault(cause="too_large"))
        parts = _unpack(content)
        links = [link for name, part in parts.items() if name.endswith(".rels") for link in parse_xml(part)]
        if any(map(_PROGRAMS.search, parts)) or any(map(_is_fetched, links)):
            raise UnfitError(Fault(cause="active"))
        DocxTemplate(io.BytesIO(content)).init_docx()
    except (zipfile.BadZipFile, KeyError, ValueError, SyntaxError) as error:
        raise UnfitError(Fault(cause="not_word")) from error


def _is_fetched(link: Any) -> bool:
    """Return whether Word would load a relationship's target from elsewhere when it opens the document."""
    is_external = link.get("TargetMode") == "External" and not link.get("Type").endswith("/hyperlink")
    return is_external and not _LOCAL.match(link.get("Target"))


def _check_marks(parts: Mapping[str, bytes]) -> None:
    """Check that each template tag is closed, and that block tags are alone. Raises: UnfitError.

    docxtpl would silently drop the text around a faulty tag, even across paragraphs.
    """
    for name in filter(_TEXT.fullmatch, parts):
        for paragraph in parse_xml(parts[name]).iter(qn("w:p")):
            text = paragraph.text.strip()
            has_stray_brace = re.search("[{}]", _MARK.sub("", text))
            has_text_beside_block = _BLOCK_MARK.search(text) and not _MARK.fullmatch(text)
            if has_stray_brace or has_text_beside_block:
                raise UnfitError(Fault(cause="syntax", text=text[:_EXCERPT_LENGTH]))


def _check_fields(template: DocxTemplate, environment: Any, fields: Mapping[str, Any]) -> None:
    """Check that a template's syntax is valid, and that it uses some `fields` and no unknown ones.

    This also covers the branches that no sample bulletin takes. Raises: UnfitError.
    """
    source = template.patch_xml(template.xml_to_string(template.get_docx().element.body))
    # With one paragraph on each line, the line number of an error identifies the paragraph to quote.
    paragraphs = re.sub(r"(?=<w:p[ >])", "\n", source.replace("\n", ""))
    try:
        environment.parse(paragraphs)
    except TemplateSyntaxError as error:
        text = re.sub(r"<[^>]*>", "", paragraphs.split("\n")[error.lineno - 1])
        raise UnfitError(Fault(cause="syntax", text=text[:_EXCERPT_LENGTH])) from error
    used = template.get_undeclared_template_variables(environment)
    if not used:
        raise UnfitError(Fault(cause="no_fields"))
    if unknown := used - fields.keys():
        raise UnfitError(Fault(cause="unknown_field", text=min(unknown)[:_EXCERPT_LENGTH]))


def _as_text(value: object) -> Markup:
    """Return a value as XML text. docxtpl would turn `{_{` into `{{`, even in a value."""
    return escape("—" if value is None else value).replace("_", Markup("&#95;"))


def _draw_chart(parts: dict[str, bytes], chart: Chart) -> dict[str, bytes]:
    """Put the numbers into the template's chart, and into the workbook that Word opens to edit it."""
    for name, part in parts.items():
        if _CHART_DATA.fullmatch(name):
            parts[name] = _pack(_unpack(chart.workbook))
        elif _CHART.fullmatch(name):
            root = parse_xml(part)
            drawn = list(root.iter(qn("c:ser")))
            unused = drawn[len(chart.series) :]
            for series in unused:
                series.getparent().remove(series)
            # In the workbook, column A has the names, B and C the series, and row 1 the titles.
            for series, column, (title, values) in zip(drawn, "BC", chart.series, strict=False):
                last_row = max(len(values), 1) + 1
                _set_cells(series.find(qn("c:tx")), "str", f"${column}$1", [title])
                _set_cells(series.find(qn("c:cat")), "str", f"$A$2:$A${last_row}", chart.names)
                _set_cells(series.find(qn("c:val")), "num", f"${column}$2:${column}${last_row}", values)
            parts[name] = serialize_part_xml(root)
    return parts


def _set_cells(holder: Any, kind: str, cells: str, values: Sequence[object]) -> None:
    """Link a part of a chart's series to the workbook's `cells`, and store the `values` that Word draws.

    `holder` is the XML element of the series' title, names or numbers. `kind` is `str` or `num`.
    """
    holder.clear()
    reference = _add_child(holder, f"c:{kind}Ref")
    _add_child(reference, "c:f").text = f"{CHART_SHEET}!{cells}"
    cache = _add_child(reference, f"c:{kind}Cache")
    _add_child(cache, "c:ptCount", val=str(len(values)))
    for index, value in enumerate(values):
        _add_child(_add_child(cache, "c:pt", idx=str(index)), "c:v").text = str(value)


def _add_child(parent: Any, tag: str, **attributes: str) -> Any:
    parent.append(parent.makeelement(qn(tag), attributes))
    return parent[-1]


def _unpack(content: bytes) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        return {name: package.read(name) for name in package.namelist()}


def _pack(parts: Mapping[str, bytes]) -> bytes:
    """Zip the parts of an Office file without timestamps, so that the same facts give the same bytes."""
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as package:
        for name, part in parts.items():
            timeless = _SAVED_AT.sub(b"", part) if name == "docProps/core.xml" else part
            package.writestr(zipfile.ZipInfo(name), timeless, zipfile.ZIP_DEFLATED)
    return file.getvalue()


def _try_to_fill(job: Job) -> Filled | Fault:
    try:
        return fill(job)
    except UnfitError as error:
        fault: Fault = error.args[0]
        return fault
    except UndefinedError as error:
        # Jinja quotes the missing name last in its message.
        quoted = re.findall(r"'([^']*)'", str(error))
        name = quoted[-1] if quoted else ""
        return Fault(cause="unknown_field", text=name[:_EXCERPT_LENGTH])
    except MemoryError:
        return Fault(cause="endless")
    except Exception as error:  # noqa: BLE001 - a template can raise anything
        return Fault(cause="failed", text=type(error).__name__)


def main(input_fd: int, output_fd: int) -> None:
    """Read a job from one file descriptor, and write its documents or its fault to the other."""
    resource.setrlimit(resource.RLIMIT_AS, (_MEMORY_BYTES, _MEMORY_BYTES))
    resource.setrlimit(resource.RLIMIT_CPU, (_CPU_S, _CPU_S))
    resource.setrlimit(resource.RLIMIT_FSIZE, (MAX_UNPACKED_BYTES, MAX_UNPACKED_BYTES))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    with os.fdopen(input_fd, "rb") as stream:
        job = msgspec.msgpack.decode(stream.read(), type=Job)
    with os.fdopen(output_fd, "wb") as stream:
        stream.write(msgspec.msgpack.encode(_try_to_fill(job)))


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]))

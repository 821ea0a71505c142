"""Writes the bulletin as a Word document, and tries a district's own template."""

from chassis.spreadsheet import Worksheet, write_workbook
from contracts.intake.views.bulletin import Bulletin
from gateway.bulletin.fields import build_fields
from gateway.bulletin.filling import CHART_SHEET, Chart, Draft, Job, run_job
from gateway.bulletin.samples import EMPTY, SCORED, UNSCORED


def write_document(bulletin: Bulletin, template: bytes) -> bytes:
    """Return the .docx file; the same facts give the same bytes. Raises: UnfitTemplate, Unavailable."""
    return run_job(Job(template=template, drafts=[_build_draft(bulletin)]))[0]


def try_template(template: bytes) -> None:
    """Fill a template with samples of each kind of bulletin. Raises: UnfitTemplate."""
    run_job(
        Job(
            template=template,
            drafts=[_build_draft(each) for each in (SCORED, UNSCORED, EMPTY)],
            is_trial=True,
        )
    )


def _build_draft(bulletin: Bulletin) -> Draft:
    """Return what fills the template: the fields, and a chart of the cases by category.

    The chart has a second series for the previous period if that had any cases.
    """
    fields = build_fields(bulletin)
    names = [each["名称"] for each in fields["类别"]]
    series = [(fields["本期"], [each["件数"] for each in fields["类别"]])]
    if fields["上期有效"]:
        series.append((fields["上期"], [each["上期件数"] for each in fields["类别"]]))
    columns = [["类别", *names], *([title, *values] for title, values in series)]
    workbook = write_workbook([Worksheet(CHART_SHEET, list(zip(*columns, strict=True)))])
    return Draft(fields=fields, chart=Chart(names=names, series=series, workbook=workbook))

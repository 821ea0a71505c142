"""The rows from which anybody computes the public figures again, as a CSV file."""

import csv
import io
from datetime import date, timedelta
from functools import partial

from flask import Response, request

from chassis import spreadsheet
from contracts.intake.queries import GetFigures, ListFigureRows
from gateway.app_services import app_services, send_query
from gateway.caches.shared import PAGE_AGE_S
from gateway.site import pages
from gateway.site.figures import parse_month_period

PATH = "/figures/rows.csv"
# So that no answer on the bus is large.
_BATCH_PERIOD = timedelta(days=7)
# Spreadsheets recognise UTF-8 by this byte order mark.
_MARK = "\ufeff"


def serve_figure_rows() -> Response:
    """Return a row for each case of the last half-year, or of `?month=`."""
    since, until = parse_month_period(request.args.get("month", ""))
    text = app_services().pages.get((PATH, since), partial(_write_csv, since, until))
    response = Response(text, content_type="text/csv; charset=utf-8; header=present")
    response.headers["Content-Disposition"] = 'attachment; filename="figure-rows.csv"'
    response.headers["Cache-Control"] = f"public, max-age={PAGE_AGE_S:.0f}"
    return response


def _write_csv(since: date | None, until: date | None) -> str:
    period = send_query(GetFigures(since=since, until=until))
    stream = io.StringIO()
    writer = csv.writer(stream, lineterminator="\r\n")
    first = period.since
    while first < period.until:
        after = min(first + _BATCH_PERIOD, period.until)
        found = send_query(ListFigureRows(since=first, until=after))
        if first == period.since:
            writer.writerow(found.columns)
        writer.writerows(
            [spreadsheet.format_cell(each, plain_codes=False) for each in row] for row in found.rows
        )
        first = after
    return _MARK + stream.getvalue()


pages.add(PATH, "figure_rows", serve_figure_rows)

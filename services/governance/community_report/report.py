"""The period of a report, its texts, its time on display and whether it still holds. Pure."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta

import msgspec
from msgspec.structs import replace

from chassis.local_time import get_day_start, to_local_day
from chassis.refusal import Invalid
from contracts.governance.views.community_reports import (
    MAX_TEXT_LENGTH,
    CommunityReport,
    ReportContent,
    ReportSubject,
    ReportText,
    format_money,
)
from contracts.governance.views.funds import FundStatement
from services.wording import fit_text

# 城市居民委员会组织法, article 34.
DISPLAY_DAYS = 15


class DraftText(msgspec.Struct, frozen=True, kw_only=True):
    """The saved text of one section. Each is stored separately, so colleagues can edit at the same time."""

    subject: ReportSubject
    text: str
    saved_at: datetime


def compute_period(year: int, quarter: int, *, today: date) -> tuple[date, date]:
    """Return the first day of a report's period, and the day after its last day.

    The second date is never later than tomorrow.

    Raises: Invalid.
    """
    first, last = (3 * quarter - 2, 3 * quarter) if quarter else (1, 12)
    since, until = date(year, first, 1), date(year + last // 12, last % 12 + 1, 1)
    if since > today:
        raise Invalid("this period has not begun; choose an earlier one", field="quarter")
    return since, min(until, today + timedelta(days=1))


def compute_display_end(posted_at: datetime) -> datetime:
    """Return the last second at which a report is on display. The day of posting does not count."""
    return get_day_start(to_local_day(posted_at) + timedelta(days=DISPLAY_DAYS + 1)) - timedelta(seconds=1)


def validate_texts(texts: Iterable[ReportText]) -> dict[ReportSubject, str]:
    """Validate a report's texts, and return them by section. Raises: Invalid, TextTooLong."""
    return {each.subject: fit_text(each.text, each.subject.value, 0, MAX_TEXT_LENGTH) for each in texts}


def replace_texts(content: ReportContent, texts: Mapping[ReportSubject, str]) -> ReportContent:
    """Return a report's content with all its texts replaced by these."""
    return replace(
        content, sections=tuple(replace(each, text=texts.get(each.subject, "")) for each in content.sections)
    )


def list_current(newest_first: Iterable[CommunityReport]) -> Iterator[CommunityReport]:
    """Yield the reports that have not been replaced by a later report for the same quarter.

    A report `covers` its own community and that community's predecessors, so it replaces theirs too.
    """
    covered = set[tuple[str, int, int]]()
    for each in newest_first:
        if (each.community, each.year, each.quarter) not in covered:
            yield each
        covered.update((code, each.year, each.quarter) for code in each.covers)


def matches_funds(content: ReportContent, funds: Sequence[FundStatement]) -> bool:
    """Return whether the amounts in a report's section on money equal those of these fund statements."""
    lines = (line for each in content.sections if each.subject is ReportSubject.MONEY for line in each.lines)
    return [each.value.en for each in lines] == list(format_money(funds).values())

"""The period of a report, its texts and its time on display. Pure."""

from collections.abc import Iterable, Mapping
from datetime import date, datetime, timedelta

import msgspec
from msgspec.structs import replace

from chassis.local_time import first_moment, local_day
from chassis.refusal import Invalid
from contracts.governance.views.community_reports import (
    MAX_TEXT_LENGTH,
    ReportContent,
    ReportSubject,
    ReportText,
)
from services.wording import fit_text

# 城市居民委员会组织法, article 34.
DISPLAY_DAYS = 15


class DraftText(msgspec.Struct, frozen=True, kw_only=True):
    """The saved text of one section. Each is stored alone, so that colleagues can write side by side."""

    subject: ReportSubject
    text: str
    saved_at: datetime


def period_of(year: int, quarter: int, *, today: date) -> tuple[date, date]:
    """Return a period's first day and the day after its last, at most tomorrow. Raises: Invalid."""
    first, last = (3 * quarter - 2, 3 * quarter) if quarter else (1, 12)
    since, until = date(year, first, 1), date(year + last // 12, last % 12 + 1, 1)
    if since > today:
        raise Invalid("this period has not begun; choose an earlier one", field="quarter")
    return since, min(until, today + timedelta(days=1))


def end_of_display(posted_at: datetime) -> datetime:
    """Return the last second of the display; the day of posting does not count."""
    return first_moment(local_day(posted_at) + timedelta(days=DISPLAY_DAYS + 1)) - timedelta(seconds=1)


def checked_texts(texts: Iterable[ReportText]) -> dict[ReportSubject, str]:
    """Return the texts by section. Raises: Invalid, TextTooLong."""
    return {each.subject: fit_text(each.text, each.subject.value, 0, MAX_TEXT_LENGTH) for each in texts}


def with_texts(content: ReportContent, texts: Mapping[ReportSubject, str]) -> ReportContent:
    """Return a report with these texts and no others."""
    return replace(
        content, sections=tuple(replace(each, text=texts.get(each.subject, "")) for each in content.sections)
    )

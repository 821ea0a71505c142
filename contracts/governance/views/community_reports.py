"""Views of a community's report 居务公开 for a quarter or a year."""

from collections.abc import Sequence
from datetime import date, datetime
from decimal import Decimal
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.governance.views.funds import FundStatement
from contracts.limits import described, limited
from contracts.vocabulary import Name

MAX_TEXT_LENGTH = 3000
Year = Annotated[int, limited(minimum=2000, maximum=2099)]
Quarter = Annotated[int, limited(minimum=0, maximum=4), described("0 is the whole year.")]


class ReportSubject(StrEnum):
    """The sections of a report, in their order."""

    OVERVIEW = "overview"
    CASES = "cases"
    DECISIONS = "decisions"
    MONEY = "money"
    DISPUTES = "disputes"
    CARE = "care"
    PLANS = "plans"


class ReportText(msgspec.Struct, frozen=True, kw_only=True):
    """What the community says in one section."""

    subject: ReportSubject
    text: Annotated[str, limited(maxLength=MAX_TEXT_LENGTH)]


class ReportLine(msgspec.Struct, frozen=True, kw_only=True):
    """A fact from the records, as it is printed."""

    label: Name
    value: Name


class ReportSection(msgspec.Struct, frozen=True, kw_only=True):
    """A section: `lines` that nobody can edit, and the community's own `text`."""

    subject: ReportSubject
    title: Name
    lines: tuple[ReportLine, ...]
    text: str


class ReportContent(msgspec.Struct, frozen=True, kw_only=True):
    """A report on the days from `first_day` to `last_day`, which is today while the period lasts."""

    title: Name
    first_day: date
    last_day: date
    sections: tuple[ReportSection, ...]


class CommunityReport(msgspec.Struct, frozen=True, kw_only=True):
    """A posted report.

    The report is listed among the current notices until `posted_until`, and stays public afterwards. If it
    has a `withdrawal_reason`, its texts have been removed. It `covers` its community and the dissolved ones
    that this had taken over, and replaces their earlier reports for the period.
    """

    report_id: UUID
    community: str
    covers: tuple[str, ...]
    year: int
    quarter: int
    content: ReportContent
    posted_at: datetime
    posted_until: datetime
    withdrawal_reason: str | None = None


class CommunityReports(msgspec.Struct, frozen=True, kw_only=True):
    """Posted reports, newest first. A later one for the same period corrects the earlier ones."""

    items: tuple[CommunityReport, ...]


class CommunityReportReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The report that a command has changed; a draft has no id."""

    report_id: UUID | None


class ReportedDecision(msgspec.Struct, frozen=True, kw_only=True):
    """A vote or an assembly with a published result; `kind` names the life cycle of `state`."""

    kind: str
    title: str
    state: str


class CivicSummary(msgspec.Struct, frozen=True, kw_only=True):
    """Governance's part of a report, from `since` up to, not including, `until`."""

    since: date
    until: date
    texts: dict[ReportSubject, str]
    counts: dict[str, int]
    decisions: tuple[ReportedDecision, ...]
    funds: tuple[FundStatement, ...]


def format_money(funds: Sequence[FundStatement]) -> dict[str, str]:
    """Return the totals that a community's report prints, in yuan: 123450 fen become `1,234.50`.

    Payments are given for each fund. Transfers are left out if they add up to zero.
    """
    transferred = sum(each.transferred_fen for each in funds)
    amounts_fen = {
        "opening": sum(each.opening_fen for each in funds),
        "received": sum(each.received_fen for each in funds),
        **{f"paid_{each.fund}": each.paid_fen for each in funds},
        **({"transferred": transferred} if transferred else {}),
        "closing": sum(each.closing_fen for each in funds),
    }
    return {key: f"{Decimal(fen).scaleb(-2):,}" for key, fen in amounts_fen.items()}

"""Commands on a community's report 居务公开."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.community_reports import (
    CommunityReportReceipt,
    Quarter,
    ReportContent,
    ReportSubject,
    ReportText,
    Year,
)
from contracts.limits import Code, limited, words

MAX_REASON_LENGTH = 200
_Texts = Annotated[tuple[ReportText, ...], limited(maxItems=len(ReportSubject))]


class SaveCommunityReport(GovernanceCommand[CommunityReportReceipt]):
    """Save texts in the draft of a report. Sections that are not named stay as they are."""

    method: ClassVar[str] = "save_community_report"
    command_id: UUID
    code: Code
    year: Year
    quarter: Quarter = 0
    texts: _Texts


class PostCommunityReport(GovernanceCommand[CommunityReportReceipt]):
    """公示: post a report for 15 days, with today's figures and exactly these texts."""

    method: ClassVar[str] = "post_community_report"
    worked_out: ClassVar[tuple[str, ...]] = ("content",)
    command_id: UUID
    report_id: UUID
    code: Code
    year: Year
    quarter: Quarter = 0
    texts: _Texts = ()
    content: ReportContent


class WithdrawReportTexts(GovernanceCommand[CommunityReportReceipt]):
    """Remove the texts of a posted report, for a public reason. Its figures stay."""

    method: ClassVar[str] = "withdraw_report_texts"
    command_id: UUID
    report_id: UUID
    reason: Annotated[str, words(1, MAX_REASON_LENGTH)]

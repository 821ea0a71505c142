"""Command handlers that save and post a community's report, and withdraw its texts."""

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import NotFound
from contracts.governance.commands.community_reports import (
    MAX_REASON_LENGTH,
    PostCommunityReport,
    SaveCommunityReport,
    WithdrawReportTexts,
)
from contracts.governance.views.community_reports import CommunityReport, CommunityReportReceipt
from contracts.vocabulary import Role
from services.governance.authority import authorize, require_account
from services.governance.community_report.report import (
    DraftText,
    compute_display_end,
    compute_period,
    replace_texts,
    validate_texts,
)
from services.governance.community_report.repository import DraftTexts, Reports
from services.governance.record import Record, RecordEntry
from services.wording import fit_text


def save_draft(message: SaveCommunityReport, uow: UnitOfWork) -> CommunityReportReceipt:
    """保存草稿: save the texts of a draft report. Raises: Forbidden, Invalid, TextTooLong."""
    authorize(uow.principal, message.code, Role.COMMITTEE, Role.CLERK)
    compute_period(message.year, message.quarter, today=to_local_day(uow.now))
    for subject, text in validate_texts(message.texts).items():
        key = (message.code, message.year, message.quarter, subject)
        uow.store(DraftTexts).put(key, DraftText(subject=subject, text=text, saved_at=uow.now))
    return CommunityReportReceipt(report_id=None)


def post_report(message: PostCommunityReport, uow: UnitOfWork) -> CommunityReportReceipt:
    """公示: post a report for the public. Raises: Forbidden, Invalid, TextTooLong."""
    role = authorize(uow.principal, message.code, Role.COMMITTEE)
    posted = CommunityReport(
        report_id=message.report_id,
        community=message.code,
        covers=tuple(uow.principal.list_with_predecessors(message.code)),
        year=message.year,
        quarter=message.quarter,
        content=replace_texts(message.content, validate_texts(message.texts)),
        posted_at=uow.now,
        posted_until=compute_display_end(uow.now),
    )
    return _save_step(posted, uow, step="post", role=role)


def withdraw_texts(message: WithdrawReportTexts, uow: UnitOfWork) -> CommunityReportReceipt:
    """撤下文字: remove the texts of a posted report, for example because they name a person.

    The figures stay, so that nobody can use this command to hide the figures. Repeating the command corrects
    the reason.

    Raises: NotFound, Forbidden, TextTooShort, TextTooLong.
    """
    found = uow.store(Reports).get(message.report_id)
    if found is None:
        raise NotFound
    is_inspector = uow.principal.has(Role.INSPECTOR)
    role = Role.INSPECTOR if is_inspector else authorize(uow.principal, found.community, Role.COMMITTEE)
    reason = fit_text(message.reason, "reason", 1, MAX_REASON_LENGTH)
    changed = replace(found, content=replace_texts(found.content, {}), withdrawal_reason=reason)
    return _save_step(changed, uow, step="withdraw_texts", role=role)


def _save_step(report: CommunityReport, uow: UnitOfWork, *, step: str, role: Role) -> CommunityReportReceipt:
    uow.store(Reports).put(report.report_id, report)
    uow.store(Record).append(
        RecordEntry(report.report_id, uow.now, step, "posted", role, require_account(uow.principal))
    )
    return CommunityReportReceipt(report_id=report.report_id)


COMMANDS: tuple[CommandRoute, ...] = (
    command(SaveCommunityReport, save_draft),
    command(PostCommunityReport, post_report),
    command(WithdrawReportTexts, withdraw_texts),
)

"""Drafts the replies to the city's tickets, and has intake store those that a person confirms."""

from collections.abc import Mapping
from datetime import date
from uuid import UUID

from msgspec.structs import replace

from contracts.intake.commands.hotline import ConfirmReplies, ReplyEntry
from contracts.intake.hotline_queries import FindTicketResults
from contracts.intake.views.hotline import WITH_OUTCOME, TicketCase
from contracts.intake.views.ticket_replies import (
    ConfirmedReply,
    ReplyDraft,
    ReplyDrafts,
    ReplyReceipts,
    ReplyWarning,
    ReplyWarningKind,
)
from contracts.registry.queries.district import GetDistrict
from gateway.app_services import send_command, send_query
from gateway.tickets import reply_text
from gateway.tickets.exporting import fetch_findings


def list_drafts(case_id: UUID | None, day: date) -> ReplyDrafts:
    """Return the reply of one case's ticket, or else the most urgent replies that await confirmation."""
    found = send_query(FindTicketResults(case_id=case_id, awaiting_reply=case_id is None))
    district = send_query(GetDistrict())
    findings = fetch_findings(found)

    def draft(ticket: TicketCase) -> ReplyDraft:
        record, finding = found.replies[ticket.case_id], findings[ticket.case_id]
        confirmed = record.current and reply_text.redate(record.current.text, day)
        text = confirmed or reply_text.compose(ticket, finding, district, day)
        return ReplyDraft(
            ticket=ticket.ticket,
            case_id=ticket.case_id,
            state=ticket.state,
            has_outcome=ticket.state in WITH_OUTCOME,
            confidential=not ticket.is_open,
            round=record.round,
            basis=record.basis,
            follows=record.latest_sequence,
            text=text,
            warnings=reply_text.find_warnings(text, district, is_progress=ticket.state not in WITH_OUTCOME),
            current=record.current,
            earlier=record.earlier,
        )

    return ReplyDrafts(items=tuple(map(draft, found.items)))


def list_confirmers(drafts: ReplyDrafts) -> set[UUID]:
    """Return the accounts that have confirmed any of the replies."""
    return {reply.by for each in drafts.items for reply in (each.current, *each.earlier) if reply}


def add_names(drafts: ReplyDrafts, names: Mapping[UUID, str]) -> ReplyDrafts:
    """Return the drafts with the names of those who confirmed their replies."""

    def name(reply: ConfirmedReply) -> ConfirmedReply:
        return replace(reply, by_name=names.get(reply.by))

    return ReplyDrafts(
        items=tuple(
            replace(each, current=each.current and name(each.current), earlier=tuple(map(name, each.earlier)))
            for each in drafts.items
        )
    )


def confirm(command: ConfirmReplies, *, dry_run: bool) -> ReplyReceipts:
    """Return the warnings of each text and, unless this is a dry run, confirm the replies despite them."""
    district = send_query(GetDistrict())

    def warn(entry: ReplyEntry) -> tuple[ReplyWarning, ...]:
        found = reply_text.find_warnings(entry.text, district)
        if any(each.kind is ReplyWarningKind.PROMISE for each in found) and _is_under_way(entry.case_id):
            return reply_text.find_warnings(entry.text, district, is_progress=True)
        return found

    warnings = {each.case_id: warn(each) for each in command.items}
    return replace(ReplyReceipts(confirmed=()) if dry_run else send_command(command), warnings=warnings)


def _is_under_way(case_id: UUID) -> bool:
    return any(
        each.state not in WITH_OUTCOME for each in send_query(FindTicketResults(case_id=case_id)).items
    )

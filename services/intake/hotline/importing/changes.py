"""Works out what a row changes in a ticket that was imported before. Pure."""

from uuid import UUID, uuid5

from msgspec.structs import replace

from contracts.intake.commands.hotline import (
    AddTicketChanges,
    ChangeTicketDeadline,
    ReturnTicket,
    UpdateTicket,
)
from contracts.intake.ticket_imports import (
    RescheduledTicket,
    ReturnedTicket,
    ReturnRow,
    RewordedTicket,
    RowContent,
    TicketChange,
)
from contracts.intake.titles import add_title
from contracts.intake.views.hotline import OWN_ANSWER, REMARKS, TicketCase
from contracts.intake.views.ticket_returns import RETURN_LABEL, ReturnOutcome
from contracts.states import CaseState

_ENDED = frozenset({CaseState.CLOSED, CaseState.ARCHIVED, CaseState.REFUSED, CaseState.CANCELLED})


def plan_change(row: RowContent, case: TicketCase | None, key: UUID, *, withdrawal: str) -> TicketChange:
    """Return the changes that a row of an imported file makes to its ticket. An empty cell removes nothing.

    A row may send the ticket back (a return), or change its urgency, confidentiality, wording or deadline.
    For a new ticket `case` is None, and only a return is recorded, so that a later file does not repeat it.
    The wording is included even if unchanged; the caller drops it if nothing is new.

    The ids of the commands are derived from `key`. `withdrawal` is why the case was withdrawn, or "".
    """
    change = TicketChange(row=row.row)
    sent_back = row.sent_back
    number = row.number
    # `or None` turns UNSET into None.
    returns = (case.returns or None) if case else None
    if sent_back and withdrawal.startswith(OWN_ANSWER):
        # The hotline answered this ticket itself and did not send it back, so any return is the city's.
        sent_back = replace(sent_back, notice=replace(sent_back.notice, is_explicit=True))
    if sent_back and (returns is None or returns.is_new(sent_back.notice)):
        change.returned = _describe_return(row, sent_back, case)
        change.returning = ReturnTicket(
            command_id=uuid5(key, f"return {number}"),
            ticket=number,
            returned_as=sent_back.number,
            reason=sent_back.reason,
            notice=sent_back.notice,
            row_text=add_title(row.title, row.text),
        )
    elif sent_back and returns and returns.is_unclear(sent_back.notice):
        change.unclear_return = _describe_return(row, sent_back, case)
    if case is None or returns is None:
        return change
    has_new_urgency = row.urgency not in {"", case.urgency}
    if has_new_urgency or (row.confidential and not case.confidential):
        change.updating = UpdateTicket(
            command_id=uuid5(key, f"update {number}"),
            ticket=number,
            urgency=row.urgency,
            confidential=row.confidential,
        )
    wording = _build_wording(row, case, is_returned=change.returned is not None)
    change.reworded = wording
    if wording:
        change.adding = AddTicketChanges(
            command_id=uuid5(key, f"changes {number}"),
            ticket=number,
            text=wording.text,
            address=wording.address,
        )
    due_at = row.due_at
    # A new return carries the row's deadline itself.
    if change.returned or due_at is None:
        return change
    # A file from before a return does not bring its old deadline back.
    if due_at not in (case.due_at, *returns.former_due_ats):
        command_id = uuid5(key, f"deadline {number}")
        change.rescheduling = ChangeTicketDeadline(command_id=command_id, ticket=number, due_at=due_at)
        change.rescheduled = RescheduledTicket(
            row=row.row, ticket=number, was_due_at=case.due_at, due_at=due_at
        )
    change.is_postponed = bool(case.due_at and returns.has_ended and returns.is_postponed(due_at))
    return change


def _describe_return(row: RowContent, found: ReturnRow, case: TicketCase | None) -> ReturnedTicket:
    return ReturnedTicket(
        row=row.row,
        ticket=found.number,
        case_id=case.case_id if case else None,
        outcome=case.returns.outcome if case and case.returns else ReturnOutcome.ADDED,
        reason=found.reason,
        due_at=row.due_at,
    )


def _build_wording(row: RowContent, case: TicketCase, *, is_returned: bool) -> RewordedTicket | None:
    """Return a row's text and address without the notice of a return, to compare them with its case.

    A row that is `sent_back` has such a notice, and `is_returned` if the case has not had this return yet.
    New words are added to a case only if it is open or is being returned. Returns None if the row reports a
    danger that cannot be added, and so gets a case of its own.
    """
    is_open = case.state not in _ENDED
    is_added = is_open or is_returned
    # `plain_text` is set only if dangers from the row's other cells were appended to its text.
    has_danger_in_other_cells = row.plain_text is not None
    if has_danger_in_other_cells and not is_added:
        return None
    text = row.text if row.plain_text is None else row.plain_text
    if row.sent_back:
        # When a return is repeated for an open case, its reason stays: new remarks may follow it.
        reason_to_remove = "" if is_open and not is_returned else row.sent_back.reason
        text = _remove_return(text, reason_to_remove)
    return RewordedTicket(
        row=row.row,
        case_id=case.case_id,
        text=add_title(_remove_return(row.title, ""), text),
        address=row.address,
        is_added=is_added,
    )


def _remove_return(text: str, reason: str) -> str:
    """Return a ticket's text without the label of a return, such as 【退回重办】, and the `reason` after it.

    The ticket's words and its remarks are treated separately, as each may have a label.
    """

    def remove(part: str) -> str:
        if (label := RETURN_LABEL.search(part)) is None:
            return part
        before = part[: label.start()].strip().rstrip("。")
        after = part[label.end() :].strip().removeprefix(reason)
        return "。".join(filter(None, (before, after)))

    parts = [remove(each) for each in text.split(REMARKS)]
    return REMARKS.join(filter(None, parts))

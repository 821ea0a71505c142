"""Reads the marks by which the city sends a ticket back (退回重办), or quotes an earlier one. Pure.

Cities mark a return by a status, by a reason, a time or a count of its own, by a suffix to the number, or
by a label in the text. A later deadline alone is no return, since an extension looks the same.
"""

import re

from msgspec.structs import replace

from chassis.tables.cells import Cell, compact, to_half_width
from chassis.tables.reader import Line
from contracts.intake.ticket_imports import ReturnRow, RowWords
from contracts.intake.views.hotline import hash_ticket_text
from contracts.intake.views.ticket_returns import AGAIN, COUNT_MARK, RETURN_LABEL, TIME_MARK, ReturnNotice
from contracts.limits import MAX_TEXT_LENGTH
from gateway.tickets import parsing
from gateway.tickets.sheet import INSTRUCTIONS, Sheet

_IS_AGAIN = re.compile(AGAIN)
# These are also said of a ticket that the district has sent back.
_IS_BACK = re.compile(r"退回|发回|驳回|审核[不未]通过|returned", re.IGNORECASE)
_STATUS_HEADING = re.compile("状态|类型|标识|标记|是否")
_YES = frozenset({"是", "yes", "y", "true", "1", "√"})
_IS_DENIED = re.compile(f"[不未非无].?(退回|发回|{AGAIN})|(申请|同意)退回|退回(申请|市|中)")
_SUFFIX = re.compile(
    rf"(?P<base>.+?)(?:[-_(\[【]*(?P<word>(?:退回)?(?:{AGAIN})|退回|(?<=[-_])(?:CB|TH|R))[-_]?\d{{0,2}}[)\]】]?"
    r"|[-_]\d{1,2}|\(\d{1,2}\))",
    re.IGNORECASE,
)
_SENTENCE_END = re.compile(r"[。；;！!\n]")
_NUMBER = re.compile(r"[A-Za-z0-9]+(?:[-_][A-Za-z0-9]+)*")
# A shorter number in a text is more likely a flat, a date or a sum.
_MIN_QUOTED, _MAX_QUOTES = 9, 10
# Enough to tell the returns of one ticket apart, and too little to confirm a guess at erased words.
_MARK_LENGTH = 5


def use_return_deadline(line: Line) -> Line:
    """Return a line whose deadline is that of its return, if it has a column for that."""
    cell = line.cells.get("return_due")
    return line._replace(cells={**line.cells, "due": cell}) if cell else line


def _read_status(line: Line, sheet: Sheet) -> str:
    """Return the text of a row's status columns without negated ones. "Yes" under 是否重办 gives 重办."""
    said = []
    is_left_out = sheet.match.overrides.get("status") == ""
    reads_others = sheet.columns["status"] or (sheet.columns["kind"] and not is_left_out)
    for position, heading, name in sheet.heading.columns:
        is_other = reads_others and not name and _STATUS_HEADING.search(heading)
        if position < len(line.row) and (name in {"status", "kind"} or is_other):
            text = to_half_width(compact(line.row[position].text))
            said.append(compact(heading).replace("是否", "") if text.lower() in _YES else text)
    return " ".join(each for each in said if not _IS_DENIED.search(each))


def _shares_reason_column(sheet: Sheet) -> bool:
    """Return whether ordinary tickets also fill the column of return reasons, so that it proves no return.

    They do not if its heading speaks of returns. They do if the sheet has other columns that can mark a
    return, or if the heading is one for the city's instructions.
    """
    heading = compact(sheet.columns["return_reason"])
    if _IS_AGAIN.search(heading) or _IS_BACK.search(heading) or "return" in heading.lower():
        return False
    has_other_signs = any(sheet.columns[each] for each in ("status", "kind", "returned", "return_count"))
    return has_other_signs or any(each in heading for each in INSTRUCTIONS)


def read(line: Line, sheet: Sheet) -> tuple[RowWords, ReturnRow]:
    """Return the words by which intake matches a line, and the line's details in case it is a return."""
    ticket, _ = parsing.read_ticket(line)
    labelled = _find_labelled_reason(line)
    is_shared = _shares_reason_column(sheet)
    stated = None if is_shared and labelled else line.text("return_reason")
    reason = parsing.remove_caller(stated or labelled or "", line)[:MAX_TEXT_LENGTH]
    count = re.sub(r"\D", "", to_half_width(line.text("return_count") or "").partition(".")[0]).lstrip("0")
    facts = {
        "reason:": reason if stated else _get_lasting_part(reason),
        TIME_MARK: str(parsing.read_moment(line, "returned") or ""),
        COUNT_MARK: count,
    }
    status = _read_status(line, sheet)
    suffix = _SUFFIX.fullmatch(to_half_width(ticket.number))
    is_explicit = bool(count or labelled is not None or _IS_AGAIN.search(status))
    has_sign = facts[TIME_MARK] or (reason and not is_shared) or _IS_BACK.search(status)
    words = RowWords(
        number=ticket.number,
        text=ticket.text,
        base=suffix["base"] if suffix else None,
        names_return=bool(suffix and suffix["word"]),
        is_marked=is_explicit or bool(has_sign),
    )
    marks = tuple(_mark(name, value) for name, value in facts.items() if value)
    notice = ReturnNotice(marks=marks, due_at=ticket.due_at, is_explicit=is_explicit)
    return words, ReturnRow(number=ticket.number, reason=reason, notice=notice)


def move_suffix(line: Line, words: RowWords, found: ReturnRow) -> tuple[Line, ReturnRow]:
    """Split a number such as `123-重办` between a line and the details of its return.

    The line gets `123`, under which the case is known. The return gets a hash of the full number as one more
    of its `marks`, by which intake tells it from other returns of the ticket.
    """
    marks = (*found.notice.marks, _mark("number:", words.number.upper()))
    notice = replace(found.notice, marks=marks, is_explicit=found.notice.is_explicit or words.names_return)
    without_suffix = line._replace(cells={**line.cells, "number": Cell(words.base or "")})
    return without_suffix, replace(found, notice=notice)


def _mark(name: str, value: str) -> str:
    return name + hash_ticket_text(value)[:_MARK_LENGTH]


def _get_lasting_part(labelled: str) -> str:
    """Return the part of a reason that stays the same when the city appends remarks to it.

    That is its first sentence, and each of its words that mark a return, such as 重办.
    """
    return "".join((_SENTENCE_END.split(labelled)[0], *_IS_AGAIN.findall(labelled)))


def _find_labelled_reason(line: Line) -> str | None:
    """Return the reason that follows a label such as 【退回重办】, or None if the row has no such label.

    The reason is empty if the label is in the title or begins the text, since what follows is then the
    report.
    """
    for column in ("remarks", "text", "title"):
        text = line.text(column) or ""
        if label := RETURN_LABEL.search(text):
            is_report = column == "title" or (column == "text" and not label.start())
            return "" if is_report else text[label.end() :].strip()
    return None


def list_quoted(line: Line, number: str) -> list[str]:
    """Return the strings in a row that may be the numbers of earlier tickets, the likeliest first.

    It reads the raw cells, because long numbers are masked in a ticket's text.
    """
    suffix = _SUFFIX.fullmatch(to_half_width(number))
    words = to_half_width(
        " ".join(line.text(each) or "" for each in ("title", "text", "remarks", "return_reason"))
    )
    in_words = (each for each in _NUMBER.findall(words) if len(each) >= _MIN_QUOTED)
    in_own_column = _NUMBER.findall(to_half_width(line.text("earlier") or ""))
    without_suffix = [suffix["base"]] if suffix else []
    return [*without_suffix, *in_own_column, *in_words][:_MAX_QUOTES]

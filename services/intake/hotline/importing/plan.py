"""Works out which rows of the city's file count, and which of them are new. Pure."""

from collections.abc import Collection, Sequence

from contracts.intake.commands.hotline import Renumbering
from contracts.intake.ticket_imports import ImportPlan, PlannedRow, RowOutline, SheetCause, SheetFault
from contracts.intake.views.hotline import normalise_ticket_number
from services.intake.hotline.importing.matching import remove_remarks


def plan_import(rows: Sequence[RowOutline], known: Collection[str], raised: set[str]) -> ImportPlan:
    """Decide which rows of a file count as tickets, and which rows to send in what order.

    A ticket's key is its normalised number, and its owner is the row that is accepted for that key. `known`
    has the keys of the existing tickets that rows quote. `raised` has the digests of the dangers that were
    reported before.
    """
    superseded = _find_superseded(rows)
    owners, faults = _choose_owners([each for each in rows if each.row not in superseded])
    displaced = _find_renumberings(owners.values())
    for key, each in list(owners.items()):
        if (text := _get_other_text(each)) is not None and each.number not in displaced:
            faults.append(SheetFault(row=owners.pop(key).row, cause=SheetCause.OTHER_TEXT, value=text))
    with_case = {each.row for each in owners.values() if each.match.case_id and each.number not in displaced}
    # Until it is displaced, a case is found under its wrong number.
    former = {each.ticket: wrong for wrong, each in displaced.items()}
    secret = {each.row for each in rows if each.confidential}
    # A row inherits the confidentiality of the rows that it supersedes.
    secret |= {kept for row, kept in superseded.items() if row in secret}
    quotable = {*known, *map(_get_key, rows)}
    urgent = list[PlannedRow]()
    ordinary = list[PlannedRow]()
    for each in rows:
        key = _get_key(each)
        owner = owners.get(key)
        is_owner = owner is each
        has_case = is_owner and (each.row in with_case or each.number in former)
        is_new_ticket = is_owner and not has_case
        digests = each.own_digests if is_owner else each.stray_digests
        # Any other row is sent only for a danger that has not been raised yet.
        if not is_new_ticket and raised.issuperset(digests):
            continue
        if owner and owner.row in secret:
            secret.add(each.row)
        may_quote = not has_case and each.row not in superseded
        quoted = map(normalise_ticket_number, each.quoted if may_quote else ())
        entry = PlannedRow(
            row=each.row,
            number=former.get(each.number, each.number),
            owner=owner.row if owner else None,
            is_new=not has_case,
            displaces=displaced.get(each.number),
            quotes=tuple(sorted(quotable.intersection(quoted) - {key})),
        )
        if each.with_danger:
            urgent.append(entry)
        else:
            ordinary.append(entry)
    urgent.sort(key=lambda each: each.displaces is not None)
    return ImportPlan(
        accepted=tuple(each.row for each in owners.values()),
        known=frozenset(with_case),
        superseded=frozenset(superseded),
        confidential=frozenset(secret),
        renumbered={wrong: each.ticket for wrong, each in displaced.items()},
        # Dangers go first. Rows that quote a ticket go last, so that the quoted one exists by then.
        entries=(*urgent, *sorted(ordinary, key=lambda each: bool(each.quotes))),
        faults=tuple(faults),
    )


def _choose_owners(rows: Sequence[RowOutline]) -> tuple[dict[str, RowOutline], list[SheetFault]]:
    """Choose the row that owns each ticket number: the first with that number that has no fault.

    Returns these rows by their normalised ticket numbers, and the faults of all other rows.
    """
    owners: dict[str, RowOutline] = {}
    faults = []
    for each in rows:
        if _get_key(each) in owners:
            faults.append(SheetFault(row=each.row, cause=SheetCause.REPEATED, value=each.number))
        elif each.fault:
            faults.append(each.fault)
        else:
            owners[_get_key(each)] = each
    return owners, faults


def _find_superseded(rows: Sequence[RowOutline]) -> dict[int, int]:
    """Map the number of each superseded row to that of the row that replaces it.

    If the city has sent a known ticket back, the last row that says so replaces the ticket's other rows.
    """
    last_returns = {_get_key(each): each for each in rows if each.is_return and each.match.case_id}
    superseded = {}
    for each in rows:
        kept = last_returns.get(_get_key(each))
        if kept is None or kept is each:
            continue
        # A row with `other_text` is another matter under the same number, and is reported as a fault.
        if each.match.other_text is None and kept.match.other_text is None:
            superseded[each.row] = kept.row
    return superseded


def _find_renumberings(tickets: Collection[RowOutline]) -> dict[str, Renumbering]:
    """Find the cases that were imported under a wrong ticket number, and return them by that number.

    A case qualifies if the file now has another text under its number, and has the case's own text under
    exactly one new number.
    """
    new_numbers_by_text: dict[str, list[str]] = {}
    for each in tickets:
        if each.match.case_id is None:
            new_numbers_by_text.setdefault(remove_remarks(each.excerpt), []).append(each.number)
    found = {}
    for each in tickets:
        case_text = _get_other_text(each)
        case_id = each.match.case_id
        if case_id is None or case_text is None:
            continue
        new_numbers = new_numbers_by_text.pop(remove_remarks(case_text), [])
        if len(new_numbers) == 1:
            found[each.number] = Renumbering(case_id=case_id, ticket=new_numbers[0])
    return found


def _get_other_text(row: RowOutline) -> str | None:
    """Return the excerpt of the case that has the row's ticket number, if the row is about another matter.

    Returns None if the matter is the same, or there is no such case.
    """
    # A row with dangers in other cells is compared with those added to its text.
    return (row.with_danger or row.match).other_text


def _get_key(row: RowOutline) -> str:
    return normalise_ticket_number(row.number)

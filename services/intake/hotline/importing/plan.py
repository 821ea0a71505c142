"""Works out which rows of the city's file count, and which of them are new. Pure."""

from collections.abc import Collection, Sequence

from contracts.intake.commands.hotline import Renumbering
from contracts.intake.ticket_imports import ImportPlan, PlannedRow, RowOutline, SheetCause, SheetFault
from contracts.intake.views.hotline import normalise_ticket_number
from services.intake.hotline.importing.matching import remove_remarks


def plan_import(rows: Sequence[RowOutline], known: Collection[str], raised: set[str]) -> ImportPlan:
    """Plan a whole file. `known` has the keys of the quoted tickets, and `raised` the digests of dangers."""
    superseded = _find_superseded(rows)
    owners, faults = dict[str, RowOutline](), list[SheetFault]()
    for each in (each for each in rows if each.row not in superseded):
        if _get_key(each) in owners:
            faults.append(SheetFault(row=each.row, cause=SheetCause.REPEATED, value=each.number))
        elif each.fault:
            faults.append(each.fault)
        else:
            owners[_get_key(each)] = each
    displaced = _find_renumberings(owners.values())
    for key, each in list(owners.items()):
        if (text := _get_other_text(each)) is not None and each.number not in displaced:
            faults.append(SheetFault(row=owners.pop(key).row, cause=SheetCause.OTHER_TEXT, value=text))
    with_case = {each.row for each in owners.values() if each.match.case_id and each.number not in displaced}
    # Until it is displaced, a case is found under its wrong number.
    former = {each.ticket: wrong for wrong, each in displaced.items()}
    secret = {each.row for each in rows if each.confidential}
    secret |= {kept for row, kept in superseded.items() if row in secret}
    quotable, urgent, ordinary = {*known, *map(_get_key, rows)}, list[PlannedRow](), list[PlannedRow]()
    for each in rows:
        owner = owners.get(key := _get_key(each))
        is_new = owner is not each or not (each.row in with_case or each.number in former)
        digests = each.own_digests if owner is each else each.stray_digests
        if not (is_new and owner is each) and raised.issuperset(digests):
            continue
        if owner and owner.row in secret:
            secret.add(each.row)
        quoted = map(normalise_ticket_number, each.quoted if is_new and each.row not in superseded else ())
        entry = PlannedRow(
            row=each.row,
            number=former.get(each.number, each.number),
            owner=owner.row if owner else None,
            is_new=is_new,
            displaces=displaced.get(each.number),
            quotes=tuple(sorted(quotable.intersection(quoted) - {key})),
        )
        (urgent if each.with_danger else ordinary).append(entry)
    urgent.sort(key=lambda each: each.displaces is not None)
    return ImportPlan(
        accepted=tuple(each.row for each in owners.values()),
        known=frozenset(with_case),
        superseded=frozenset(superseded),
        confidential=frozenset(secret),
        renumbered={wrong: each.ticket for wrong, each in displaced.items()},
        entries=(*urgent, *sorted(ordinary, key=lambda each: bool(each.quotes))),
        faults=tuple(faults),
    )


def _find_superseded(rows: Sequence[RowOutline]) -> dict[int, int]:
    """Return, by row, the one that counts instead: the last that tells of a return of its known ticket."""
    last = {_get_key(each): each for each in rows if each.is_return and each.match.case_id}
    # Another matter under the same number is still a fault of its row.
    return {
        each.row: kept.row
        for each in rows
        if (kept := last.get(_get_key(each), each)) is not each
        and each.match.other_text is kept.match.other_text is None
    }


def _find_renumberings(tickets: Collection[RowOutline]) -> dict[str, Renumbering]:
    """Find the cases that were imported under a wrong ticket number, and return them by that number.

    A case qualifies if the file now has another text under its number, and has the case's own text under
    exactly one new number.
    """
    new, found = dict[str, list[str]](), {}
    for each in tickets:
        if each.match.case_id is None:
            new.setdefault(remove_remarks(each.excerpt), []).append(each.number)
    for each in tickets:
        text, case_id = _get_other_text(each), each.match.case_id
        if case_id and text is not None and len(right := new.pop(remove_remarks(text), [])) == 1:
            found[each.number] = Renumbering(case_id=case_id, ticket=right[0])
    return found


def _get_other_text(row: RowOutline) -> str | None:
    return (row.with_danger or row.match).other_text


def _get_key(row: RowOutline) -> str:
    return normalise_ticket_number(row.number)

"""Finds all faulty rows of a file whose loader stops at the first."""

import time
from collections.abc import Callable

from chassis.refusal import Invalid
from chassis.tables.reader import Line, Table
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.reference.errors import InvalidReference, InvalidRows

_MAX_SEARCH_S = 8.0
# Faults that a row may have only because a faulty one was left out.
_CONSEQUENCES = ("community_missing", "group_unnamed", "purpose_lost", "purpose_redefined")


def load_or_list_faults[T](table: Table, load: Callable[[Table], T]) -> T:
    """Load a table. If a row is refused, try the others without it, to report their faults too.

    The caller must discard what these trials have stored. Raises: InvalidReference.
    """
    try:
        return _load(table, load)
    except InvalidRows:
        raise
    except InvalidReference as refusal:
        faults = [refusal]
    deadline, latest, lines = time.monotonic() + _MAX_SEARCH_S, faults[0], table.lines
    while 0 < len(rest := _leave_out(lines, latest.row)) < len(lines):
        if time.monotonic() > deadline:
            raise InvalidRows(faults, unchecked=True)
        lines = rest
        try:
            _load(table._replace(lines=lines), load)
        except InvalidReference as refusal:
            latest = refusal
            if refusal.fields.get("why") not in _CONSEQUENCES:
                faults.append(refusal)
        except Invalid:
            raise InvalidRows(faults, unchecked=True) from None
    raise InvalidRows(faults)


def _load[T](table: Table, load: Callable[[Table], T]) -> T:
    try:
        return load(table)
    except ReferenceDataError as error:
        raise InvalidReference.from_error(error) from error


def _leave_out(lines: list[Line], row: int) -> list[Line]:
    """Return the lines without one row, and without all rows below it in the tree."""
    codes = {each.text("code") for each in lines if each.number == row} - {None}
    while below := {each.text("code") for each in lines if each.text("parent") in codes} - codes - {None}:
        codes |= below
    return [each for each in lines if each.number != row and each.text("parent") not in codes]

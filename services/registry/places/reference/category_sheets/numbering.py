"""Gives each entry of a sheet its code: its own number wherever that is unique. Pure."""

from collections import Counter
from collections.abc import Container, Mapping, Sequence
from itertools import count

from services.registry.places.organisation.category import Category
from services.registry.places.reference.category_sheets.reading import Entry

_MAX_LENGTH = 32
# A level is numbered within each group if more than this share of its numbers repeat.
_LOCAL_SHARE = 0.2


def assign_codes(entries: Sequence[Entry], known: Mapping[str, Category]) -> None:
    """Set the entries' codes. An entry without a number keeps the code that its name has in its group."""
    levels = [[each for each in entries if len(each.path) == depth] for depth in (1, 2, 3)]
    by_name = {(each.parent, each.name_zh): each.code for each in known.values() if each.valid_to is None}
    numbers = {each.number for each in entries if each.number}
    taken: set[str] = set()
    for level in levels:
        is_local = _is_numbered_within_groups(level, taken, known)
        # Of two with one number, the one that has it already keeps it.
        for each in sorted(level, key=lambda each: not _is_on_record(each, each.number, known)):
            if each.number is None:
                code = by_name.get((each.parent.code if each.parent else None, each.name))
                code = None if code in numbers else code
            elif is_local or each.number in taken or _is_on_record(each, _join_with_parent_code(each), known):
                code = _join_with_parent_code(each)
            else:
                code = each.number
            if code is None or code in taken or len(code) > _MAX_LENGTH:
                prefix = f"{each.parent.code[: _MAX_LENGTH - 5]}-" if each.parent else "K"
                named = by_name.get((each.parent.code if each.parent else None, each.name))
                is_free = named is not None and named not in taken and named not in numbers
                code = named if named and is_free else _find_free_code(prefix, taken, numbers, known)
            each.code = code
            taken.add(code)


def _is_numbered_within_groups(
    level: Sequence[Entry], taken: set[str], known: Mapping[str, Category]
) -> bool:
    numbered = [each for each in level if each.number and each.parent]
    counts = Counter(each.number for each in numbered)
    repeated = sum(
        counts[each.number] > 1
        or each.number in taken
        or _is_on_record(each, _join_with_parent_code(each), known)
        for each in numbered
    )
    is_plain = any(
        _is_on_record(each, each.number, known) and known[each.number or ""].name_zh in each.names
        for each in numbered
    )
    return repeated > _LOCAL_SHARE * len(numbered) and not is_plain


def _join_with_parent_code(entry: Entry) -> str:
    return f"{entry.parent.code}-{entry.number}" if entry.parent else entry.number or ""


def _is_on_record(entry: Entry, code: str | None, known: Mapping[str, Category]) -> bool:
    """Return whether a code exists in the entry's group."""
    found = known.get(code or "")
    return found is not None and entry.parent is not None and found.parent == entry.parent.code


def _find_free_code(prefix: str, *used: Container[str]) -> str:
    codes = (f"{prefix}{number:02d}" for number in count(1))
    return next(code for code in codes if not any(code in each for each in used))

"""Questions rows that contradict the other rows of their home, or the register. Pure."""

from collections import defaultdict
from collections.abc import Sequence

from msgspec.structs import replace

from chassis.tables.values import normalise_name
from chassis.yielding import iter_yielding
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.newcomer import Newcomer
from services.registry.residents.people.identity import DoubtfulPerson, Register, RegisteredPerson

# Relatives lend each other phones, so a few such rows are no sign of a slipped column.
_MANY, _ONE_IN = 3, 5


def question_living_alone(rows: list[Newcomer], register: Register, faults: Faults) -> None:
    """Remove "lives alone" from each row whose home has somebody else, unless it is confirmed."""
    alone = [at for at, each in enumerate(rows) if each.person.facts.lives_alone]
    if not alone:
        return
    names = defaultdict[str | None, set[str]](set)
    for known in iter_yielding(register.list_residents()):
        names[known.household].add(normalise_name(known.person.name))
    for each in iter_yielding(rows):
        if each.person.died_on is not None:
            names[each.household].discard(each.person.name)
        elif not faults.has_fault(each.row):
            names[each.household].add(each.person.name)
    for at in iter_yielding(alone):
        each = rows[at]
        found = _find(each, register)
        if not names[each.household] - {each.person.name} or (found and found.person.facts.lives_alone):
            continue
        if not faults.confirm(each.row, "lives_alone", "alone_with_others"):
            facts = replace(each.person.facts, lives_alone=None)
            rows[at] = each._replace(person=replace(each.person, facts=facts))


def question_phones(rows: list[Newcomer], register: Register, faults: Faults, *, correct: bool) -> None:
    """Ask about a file's new phones if it gives many residents somebody else's; drop the unconfirmed.

    The column has then probably slipped, so that even the phones that nobody has yet are in the wrong rows.
    """
    holders = defaultdict[str | None, list[RegisteredPerson]](list)
    for known in iter_yielding(register.list_residents()):
        holders[known.person.phone].append(known)
    if not holders:
        return
    differing = {
        at: found
        for at, each in iter_yielding(enumerate(rows))
        if each.person.phone and not faults.has_fault(each.row)
        if (found := _find(each, register)) is None or found.person.phone != each.person.phone
    }
    known_rows = {at: found for at, found in differing.items() if found is not None}
    taken = [at for at, found in known_rows.items() if _is_taken(found, holders[rows[at].person.phone])]
    if len(taken) < _MANY or len(taken) * _ONE_IN < len(known_rows):
        if correct:
            for at in taken:
                faults.warn(rows[at].row, "phone", "phone_taken")
        return
    for at, found in differing.items():
        is_written = correct or found is None or found.household is None
        if is_written and not faults.confirm(rows[at].row, "phone", "phones_slipped"):
            rows[at] = rows[at]._replace(person=replace(rows[at].person, phone=None))


def _is_taken(found: RegisteredPerson, holders: Sequence[RegisteredPerson]) -> bool:
    """Return whether a phone belongs to somebody else. A member without one may get the family's."""
    is_of_family = any(each.household == found.household for each in holders)
    return bool(holders) and (found.person.phone is not None or not is_of_family)


def _find(each: Newcomer, register: Register) -> RegisteredPerson | None:
    try:
        return register.find(each.person, each.household)
    except DoubtfulPerson as doubt:
        return doubt.namesake

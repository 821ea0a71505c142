"""Decides which of a person's values go back to what they were before an import. Pure."""

from typing import Any, NamedTuple

from msgspec.structs import asdict, replace

from contracts.registry.views.facts import PersonFacts
from contracts.registry.views.import_undo import KeptReason
from services.registry.residents.imports.undo.entry import Details, PersonWritten
from services.registry.residents.people.facts import FACTS, NO_FACTS
from services.registry.residents.people.person import Person, Residence

_CONTACT = ("emergency_name", "emergency_phone")
_IDENTITY = ("id_number", "id_kind", "birthday")
# Values that only make sense together go back together.
_GROUPS = (
    ("name",),
    ("phone",),
    ("address",),
    _IDENTITY,
    _CONTACT,
    *((each,) for each in PersonFacts.__struct_fields__ if each not in _CONTACT),
)


class Standing(NamedTuple):
    """A person as they are today, with their latest residence and what has happened since the import.

    `use` is the reason why undoing the import cannot remove the person, if there is one. `home_use` is the
    same for their residence.
    """

    person: Person
    home: Residence | None
    use: KeptReason | None = None
    home_use: KeptReason | None = None
    has_later_import: bool = False
    is_phone_confirmed: bool = False
    is_number_taken: bool = False
    is_elsewhere: bool = False


class Reversal(NamedTuple):
    """What becomes of a person: `person` is None if they are removed.

    `rest` is what a later attempt could still undo, and `reason` why that stays for now.
    """

    person: Person | None
    restores_home: bool = False
    reason: KeptReason | None = None
    rest: PersonWritten | None = None


def reverse(written: PersonWritten, now: Standing) -> Reversal:
    """Return how far what an import wrote about a person can be undone."""
    if now.is_elsewhere:
        return Reversal(now.person, reason=KeptReason.MOVED, rest=written)
    if written.before is None:
        return _reverse_addition(written, now)
    before, after = written.before.to_person(written.person_id), written.after.to_person(written.person_id)
    person, imported, reason = _restore_values(before, after, now)
    restores_home = False
    if written.home_before != written.home_after or before.died_on != after.died_on:
        # A death ends a residence, so neither goes back without the other.
        is_as_imported = now.home == written.home_after and now.person.died_on == after.died_on
        obstacle = now.home_use if is_as_imported else _explain_change(now, KeptReason.MOVED)
        restores_home = obstacle is None
        reason = obstacle or reason
    if restores_home:
        person, imported = replace(person, died_on=before.died_on), replace(imported, died_on=before.died_on)
        written = replace(written, home_after=written.home_before)
    rest = None if reason is None else replace(written, after=Details.of(imported))
    return Reversal(person, restores_home, reason, rest)


def _reverse_addition(written: PersonWritten, now: Standing) -> Reversal:
    """Remove a person whom the import added; if they must stay, remove their imported phone and facts.

    A later file cannot empty those fields, and the phone may be a stranger's. It goes even if somebody has
    signed in with it.
    """
    reason = now.use or now.home_use
    if now.home != written.home_after:
        reason = _explain_change(now, KeptReason.MOVED)
    elif Details.of(now.person) != written.after:
        reason = _explain_change(now, KeptReason.EDITED)
    if reason is None:
        return Reversal(None)
    after = written.after.to_person(written.person_id)
    person, imported, _ = _restore_values(replace(after, phone=None, facts=NO_FACTS), after, now)
    return Reversal(person, reason=reason, rest=replace(written, after=Details.of(imported)))


def _restore_values(before: Person, after: Person, now: Standing) -> tuple[Person, Person, KeptReason | None]:
    """Restore each value that is still as imported.

    Returns the person, the imported values without the restored ones, and why any others stay.
    """
    old, imported, present = _flatten(before), _flatten(after), _flatten(now.person)
    reason = None
    for group in _GROUPS:
        was, became, current = ({name: values[name] for name in group} for values in (old, imported, present))
        if was in (became, current):
            imported |= was
        elif current != became:
            reason = _explain_change(now, KeptReason.EDITED)
        elif group == ("phone",) and now.is_phone_confirmed:
            reason = KeptReason.PHONE_CONFIRMED
        elif group == _IDENTITY and now.is_number_taken:
            reason = KeptReason.CONFLICT
        else:
            present |= was
            imported |= was
    return _assemble(present), _assemble(imported), reason


def _explain_change(now: Standing, otherwise: KeptReason) -> KeptReason:
    return KeptReason.LATER_IMPORT if now.has_later_import else otherwise


def _flatten(person: Person) -> dict[str, Any]:
    return asdict(person) | asdict(person.facts)


def _assemble(values: dict[str, Any]) -> Person:
    facts = PersonFacts(**{name: values[name] for name in PersonFacts.__struct_fields__})
    fields: dict[str, Any] = {name: values[name] for name in Person.__struct_fields__} | {FACTS: facts}
    return Person(**fields)


def list_withdrawn(present: Person, restored: Person) -> tuple[str, ...]:
    """Return which parts of a record are taken back: `phone`, `facts` and the other `details`."""
    differs = {
        "phone": present.phone != restored.phone,
        "facts": present.facts != restored.facts,
        "details": replace(present, phone=restored.phone, facts=restored.facts) != restored,
    }
    return tuple(part for part, is_changed in differs.items() if is_changed)

"""The traits that a category gets when nobody states them. Pure."""

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from contracts.categories import Flag, Traits
from contracts.procedures import Procedure
from contracts.vocabulary import Kind, Urgency

# The flags that only one procedure can have.
FLAG_PROCEDURES: Mapping[Flag, Procedure] = {
    Flag.PUBLISHABLE: Procedure.REPAIR,
    Flag.OUTAGE: Procedure.REPAIR,
    Flag.WRITTEN: Procedure.REPAIR,
    Flag.PERSONAL: Procedure.REPAIR,
    Flag.CATALOGUE: Procedure.APPLICATION,
    Flag.ENQUIRY: Procedure.APPLICATION,
    Flag.BACKLOG: Procedure.PETITION,
}
_COUNTED_AS: Mapping[Procedure, Flag] = {
    Procedure.DISPUTE: Flag.COUNTED_AS_DISPUTE,
    Procedure.PETITION: Flag.COUNTED_AS_PETITION,
    Procedure.COMPLAINT: Flag.COUNTED_AS_PETITION,
}


def propose_traits(
    kind: Kind | None,
    urgency: Urgency | None,
    resembles: Traits | None = None,
    *,
    procedure: Procedure | None = None,
) -> Traits:
    """Return safe traits for a new category; `resembles` are those of the standard one that it is like.

    The result has no purpose, and is publishable only if the standard category is. A given `procedure`
    overrides the derived one.
    """
    like = resembles or Traits()
    implied = derive_procedure(kind, urgency)
    return set_procedure(
        Traits(procedure=like.procedure, flags=like.flags, resembles=like.resembles),
        procedure or (like.procedure if implied is Procedure.REPAIR else _prefer_complaint(like, implied)),
    )


def derive_procedure(kind: Kind | None, urgency: Urgency | None) -> Procedure:
    """Return the procedure that a kind and an urgency imply."""
    if kind == Kind.DISPUTE or urgency == Urgency.MEDIATION:
        return Procedure.DISPUTE
    return Procedure.PETITION if urgency == Urgency.PETITION else Procedure.REPAIR


def set_procedure(traits: Traits, procedure: Procedure) -> Traits:
    """Return the traits with a procedure. Flags that do not fit it go, and its counting flag is set."""
    kept = {each for each in traits.flags if FLAG_PROCEDURES.get(each, procedure) is procedure}
    if procedure is not traits.procedure:
        kept -= set(_COUNTED_AS.values())
    if procedure in _COUNTED_AS:
        kept.add(_COUNTED_AS[procedure])
    return replace(traits, procedure=procedure, flags=sort_flags(kept))


def sort_flags(flags: Iterable[Flag]) -> tuple[Flag, ...]:
    """Return flags once each and in one order, so that equal traits compare as equal."""
    chosen = set(flags)
    return tuple(each for each in Flag if each in chosen)


def _prefer_complaint(like: Traits, implied: Procedure) -> Procedure:
    # A complaint about staff has the time limits of a petition.
    return Procedure.COMPLAINT if like.procedure is Procedure.COMPLAINT else implied

"""How events tell a case's restriction. Earlier releases sent none, and left it to the code. Pure."""

from msgspec import UNSET, UnsetType

from contracts.intake.events import CaseEvent
from contracts.legacy_categories import infer_traits
from contracts.procedures import UNRESTRICTED, Procedure, Restriction


def state_restriction(
    restriction: Restriction, category: str | None, kind: str | None, urgency: str | None
) -> Restriction | UnsetType:
    """Return what an event must say, so that `read_restriction` gives `restriction`."""
    is_implied = infer_traits(category, kind, urgency).procedure is Procedure.REPAIR
    return UNSET if is_implied and restriction == UNRESTRICTED else restriction


def read_restriction(event: CaseEvent) -> Restriction:
    """Return the restriction that an event states, or else the one that its category's code stood for."""
    if event.restriction:
        return event.restriction
    category, kind, urgency = (getattr(event, name, None) for name in ("category", "kind", "urgency"))
    return Restriction(procedure=infer_traits(category, kind, urgency).procedure)

"""Which fields of a case each reader gets. A field that is not named here is blank for everybody. Pure."""

from functools import cache
from typing import Any

import msgspec

from services.intake.case.model.case import PARTS, Case

PROGRESS = (
    *("case_id", "number", "state", "state_since", "updated_at", "version", "master_id", "incident_id"),
    *("community", "grid", "former_places", "narrowed_from"),
    *("occurred_at", "channel", "reported_by", "reported_at"),
    *("category", "kind", "urgency", "stated_traits", "danger", "released_picture", "urging", "asks_written"),
    *("cycle", "escalation", "lead", "co_handlers", "order_id", "attempts", "conferences", "time_claim"),
    *("due_at", "due_provisional", "signed", "returned", "review_on", "city_due_at", "confidential_by"),
    *(
        "refusal",
        "lawful_channel",
        "cancelled_for",
        "closure",
        "seal",
        "closed_at",
        "archived_at",
        "aside_at",
    ),
)
# A view works out from these what its reader may do, and never shows them.
INTERNAL = ("reporter_id", "submitter_id", "accusation", "privacy", "interests", "proceeding")
ADDRESS = ("address", "point", "building", "household", "mention")
RESULT = ("documents", "score", "resolved")
WORDS = ("text", "typed_from", "question", "answer", "additions", "redaction", "split_with")


def keep_fields(case: Case, names: tuple[str, ...]) -> Case:
    """Return a copy of a case in which all but the named fields have their defaults."""
    return case.with_changes(**_find_blanks(names))


@cache
def _find_blanks(kept: tuple[str, ...]) -> dict[str, object]:
    """Return the default value of every field of a case that is not `kept`; None if it has no default."""
    kinds: list[Any] = [Case, *PARTS.values()]
    fields = (each for kind in kinds for each in msgspec.structs.fields(kind))
    hidden = (each for each in fields if each.name not in kept and each.name not in PARTS)
    return {each.name: None if each.required else each.default for each in hidden}

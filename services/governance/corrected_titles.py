"""The correction of a published title, which topics and hearings share. Pure."""

from typing import Any

from chassis.refusal import Invalid
from services.wording import fit_text

MOST_KEPT = 20


def title_changes(title: str, earlier: tuple[str, ...], corrected: str) -> dict[str, Any]:
    """Return the fields after a correction. Raises: Invalid, TextTooShort, TextTooLong."""
    corrected = fit_text(corrected, "title", 2, 200)
    if corrected == title:
        raise Invalid("this is the title already", field="title")
    return {"title": corrected, "earlier_titles": (*earlier, title)[-MOST_KEPT:]}

"""The correction of a published title, which topics and hearings share. Pure."""

from typing import Any

from chassis.refusal import Invalid
from services.wording import fit_text

MAX_EARLIER_TITLES = 20


def build_title_changes(title: str, earlier: tuple[str, ...], corrected: str) -> dict[str, Any]:
    """Validate a corrected title, and return the new `title` and `earlier_titles` fields.

    Raises: Invalid, TextTooShort, TextTooLong.
    """
    corrected = fit_text(corrected, "title", 2, 200)
    if corrected == title:
        raise Invalid("this is the title already", field="title")
    return {"title": corrected, "earlier_titles": (*earlier, title)[-MAX_EARLIER_TITLES:]}

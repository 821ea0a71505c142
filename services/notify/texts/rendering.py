"""Renders the text of a message from its template. Pure."""

from collections.abc import Mapping

from services.notify.reference.repository import Category
from services.notify.texts.community import COMMUNITY_TEXTS, CommunityTemplate
from services.notify.texts.keys import AnyTemplate
from services.notify.texts.templates import UNCLASSIFIED, Text, render
from services.notify.texts.votes import VOTE_TEXTS, VoteTemplate


def text_of(
    template: AnyTemplate,
    *,
    number: str,
    code: str | None,
    category: Category | None,
    figures: Mapping[str, int] | None = None,
) -> Text:
    """Render a message in both languages; an unknown category is shown as its `code`."""
    if isinstance(template, CommunityTemplate):
        return Text._make(
            each.format_map({} if figures is None else figures) for each in COMMUNITY_TEXTS[template]
        )
    if isinstance(template, VoteTemplate):
        return VOTE_TEXTS[template]
    return render(template, number=number, category=_category_name(code, category))


def _category_name(code: str | None, category: Category | None) -> Text:
    if category is not None:
        return Text(category.name_zh, category.name_en)
    return UNCLASSIFIED if code is None else Text(code, code)

"""The text of a message, with what it names. Pure."""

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
    """Return a text in both languages. A category whose name is not known here goes by its `code`."""
    if isinstance(template, CommunityTemplate):
        return Text._make(
            each.format_map({} if figures is None else figures) for each in COMMUNITY_TEXTS[template]
        )
    if isinstance(template, VoteTemplate):
        return VOTE_TEXTS[template]
    return render(template, number=number, category=_named(code, category))


def _named(code: str | None, category: Category | None) -> Text:
    if category is not None:
        return Text(category.name_zh, category.name_en)
    return UNCLASSIFIED if code is None else Text(code, code)

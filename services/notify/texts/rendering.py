"""Renders the text of a message from its template. Pure."""

from collections.abc import Mapping

from contracts.vocabulary import WRONGDOING
from services.notify.reference.repository import Category
from services.notify.texts.community import COMMUNITY_TEXTS, CommunityTemplate
from services.notify.texts.keys import AnyTemplate
from services.notify.texts.subject import CaseSubject
from services.notify.texts.templates import Template, Text, render
from services.notify.texts.votes import VOTE_TEXTS, VoteTemplate

# Their readers may not know the exact place of a case.
_WITHOUT_BUILDING = frozenset(
    {
        Template.TO_ARCHIVE,
        Template.HANDED_OVER,
        *(each for each in Template if each.startswith("case.supported_")),
    }
)


def name_of_case(
    template: AnyTemplate, subject: CaseSubject | None, category: Category | None
) -> Text | None:
    """Return a case's building and category, as far as they are known and the reader may know them.

    None means that only the number may be given: the case is confidential, or is not known not to be.
    """
    if subject is None or subject.confidential is not False or (category and category.code == WRONGDOING):
        return None
    building = None if template in _WITHOUT_BUILDING else subject.building
    parts = [
        *([] if building is None else [Text(building.name.zh, building.name.en)]),
        *([] if category is None else [Text(category.name_zh, category.name_en)]),
    ]
    return Text(" ".join(each.zh for each in parts), ", ".join(each.en for each in parts)) if parts else None


def text_of(
    template: AnyTemplate, *, number: str, name: Text | None, figures: Mapping[str, int] | None = None
) -> Text:
    """Render a message in both languages; a case without a `name` goes by its number."""
    if isinstance(template, CommunityTemplate):
        return Text._make(
            each.format_map({} if figures is None else figures) for each in COMMUNITY_TEXTS[template]
        )
    if isinstance(template, VoteTemplate):
        return VOTE_TEXTS[template]
    return render(template, Text(number, number) if name is None else Text(f"“{name.zh}”", f"“{name.en}”"))

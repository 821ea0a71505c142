"""Renders the text of a message from its template. Pure."""

import re
from collections.abc import Mapping

from contracts.text import Text
from services.notify.reference.repository import Category
from services.notify.texts.community import COMMUNITY_TEXTS, CommunityTemplate
from services.notify.texts.keys import AnyTemplate
from services.notify.texts.matters import MATTER_TEXTS, MatterTemplate
from services.notify.texts.subject import CaseSubject
from services.notify.texts.templates import Template
from services.notify.texts.variants import format_moment, render
from services.notify.texts.votes import VOTE_TEXTS, VoteTemplate

_FOR_SUPPORTERS = frozenset(each for each in Template if each.startswith("case.supported_"))
# Their readers may not know the exact place of a case.
_WITHOUT_BUILDING = frozenset(
    {
        Template.TO_ARCHIVE,
        Template.HANDED_OVER,
        Template.ORDER_ASSIGNED,
        Template.ORDER_PASSED_DOWN,
        Template.ORDER_TAKEN_BACK,
        Template.DRAFT_WAITING,
        Template.DRAFT_SENT_BACK,
        *_FOR_SUPPORTERS,
    }
)
_FOR_RESIDENTS = frozenset(
    {
        Template.REPORTED,
        Template.REPORTED_DANGER,
        Template.CLASSIFIED,
        Template.STARTED,
        Template.STOPPED,
        Template.SUSPENDED,
        Template.RESUMED,
        Template.ANSWERED,
        Template.ANSWERED_IN_WRITING,
        Template.CHECKED,
        Template.OUTCOME_ASKED,
        Template.REOPENED,
        Template.ESCALATED,
        Template.CLOSED,
        Template.ARCHIVED,
        Template.ASKED,
        Template.ASKED_BY_DEPARTMENT,
        Template.PROCEEDED,
        Template.PAPERS_MISSING,
        Template.WITHDRAWN,
        Template.NOT_ANSWERED,
        Template.MERGED,
        Template.REFUSED,
        Template.SETTLED,
        Template.REWORKED,
        Template.EXTENDED,
        Template.CATEGORY_CORRECTED,
        Template.RESTORED,
        *_FOR_SUPPORTERS,
    }
)
_ALARMS = frozenset({Template.DANGER, Template.DANGER_ORDER, Template.DANGER_ESCALATED})
_LAST_DIGITS = 4
# The space that stood before a name.
_GAP = re.compile(r" (?=[ .,;:])")


def name_case(
    template: AnyTemplate, subject: CaseSubject | None, category: Category | None, *, number: str
) -> Text | None:
    """Return a case's place and category, as far as they are known and the reader may know them.

    Staff have many similar cases, so they also get the end of the case number. Returns None if only the
    number may be given, as it is for a case whose restriction is unknown. A resident gets only the number of
    any private matter, and no category that is about people, because the family may read her phone.
    """
    if subject is None or subject.confidential is not False:
        return None
    is_for_staff = isinstance(template, Template) and template not in _FOR_RESIDENTS
    if not is_for_staff and subject.private is not False:
        return None
    category = category and category.find_meaning(subject.meanings.get(category.code, 1))
    if category and not (is_for_staff or category.publishable):
        category = None
    parts = [
        each
        for each in (_describe_place(template, subject), _describe_matter(template, subject, category))
        if each is not None
    ]
    if not parts:
        return None
    zh, en = " ".join(each.zh for each in parts), ", ".join(each.en for each in parts)
    if template in _FOR_RESIDENTS:
        return Text(en, zh)
    end = number[-_LAST_DIGITS:]
    return Text(f"{en}, no. …{end}", f"{zh} 尾号{end}")


def _describe_place(template: AnyTemplate, subject: CaseSubject) -> Text | None:
    building = None if template in _WITHOUT_BUILDING else subject.building
    name = subject.grid_name if building is None else building.name
    if name is not None and subject.place_unconfirmed:
        return Text(f"{name.en} (place unconfirmed)", f"{name.zh}（地点未核实）")
    return None if name is None else Text(name.en, name.zh)


def _describe_matter(template: AnyTemplate, subject: CaseSubject, category: Category | None) -> Text | None:
    """Return what a case is about: its kind of danger, its category, or else when it was reported."""
    if template in _ALARMS and subject.danger_kind:
        # A district names its rules in one language.
        return Text(subject.danger_kind, subject.danger_kind)
    if category is not None:
        return Text(category.name_en, category.name_zh)
    if subject.reported_at is None:
        return None
    at = format_moment(subject.reported_at)
    return Text(f"reported {at.en}", f"{at.zh}上报")


def render_text(
    template: AnyTemplate, *, number: str, name: Text | None, figures: Mapping[str, int | str] | None = None
) -> Text:
    """Render a message in both languages; a case without a `name` goes by its number."""
    if isinstance(template, CommunityTemplate):
        return Text._make(
            each.format_map({} if figures is None else figures) for each in COMMUNITY_TEXTS[template]
        )
    if isinstance(template, MatterTemplate):
        return MATTER_TEXTS[template]
    if isinstance(template, VoteTemplate):
        return VOTE_TEXTS[template]
    subject = Text(number, number) if name is None else Text(f"“{name.en}”", f"“{name.zh}”")
    return render(template, subject, figures or {}, is_named=name is not None)


def render_news(
    template: AnyTemplate, *, is_named: bool, figures: Mapping[str, int | str] | None = None
) -> Text:
    """Render a message without the name of its case, to stand under a title."""
    if not isinstance(template, Template):
        return render_text(template, number="", name=None, figures=figures)
    text = render(template, Text("", ""), figures or {}, is_named=is_named)
    return Text(_GAP.sub("", text.en), text.zh)

"""属地责任: whether a property company or a street office leads a case in its place. Pure."""

import re
from collections.abc import Iterable

from contracts.procedures import GUIDANCE_CENTRE
from contracts.registry.remits import RemitKind
from services.intake.case.model.case import Case
from services.intake.case.steps.reaching import complains_about
from services.intake.reference.values import Category, LocalLead

_CALLED = {
    RemitKind.PROPERTY: re.compile("物业|物管|保安|门卫|管家|property|management|caretaker", re.IGNORECASE),
    RemitKind.STREET: re.compile("街道|街办|办事处|[镇乡](人民)?(政府|长|干部)|street office", re.IGNORECASE),
}
_BLAME = re.compile(
    "投诉|举报|不作为|推诿|控告|告状|[不没无未]有?人?(管|理|来|修|给|处理|解决|回|接|负责)|没用|无果|没下文|拖[着了延]|推[脱托]"
    "|拒[绝不]|[只光]收|骂|打人|威胁|刁难|糊弄|侵占|挪用|私自|擅自|太差|很差"
    r"|complain|ignor|refus|threat|nothing|never|nobody|no one|(won.t|n.t|not) (fix|repair|com|answer)",
    re.IGNORECASE,
)


def choose_lead(case: Case, category: Category, *, usual: str | None = None) -> str:
    """Return the department that leads a case.

    This is the property company or street office of the case's building, grid or community, if there is one.
    Otherwise it is `usual`, which defaults to the category's department. A complaint about the property
    company or street office goes to its supervisor.
    """
    # A reorganisation can leave two bodies with the same place.
    ranked = sorted(
        (each for each in category.local_leads if _is_responsible_for(each, category)),
        key=lambda each: (
            each.remit.kind is RemitKind.STREET,
            category.code not in each.remit.categories,
            each.code,
        ),
    )
    bodies = (each for place in _list_places(case) for each in ranked if place in each.remit.places)
    if (local := next(bodies, None)) is not None:
        if may_lead(local, case, category):
            return local.code
        if is_blamed(local, _list_texts(case)) and not case.danger.is_active:
            return local.remit.supervisor
    return usual or category.learned_lead or category.department


def lacks_lead(case: Case, category: Category) -> bool:
    """Return whether neither the category nor the place gives a case a lead. Always false for a danger."""
    is_unassigned = category.is_unassigned and not case.danger.is_active
    # The centre stands for "no lead": `choose_lead` returns it if the place has no lead to offer.
    return is_unassigned and choose_lead(case, category, usual=GUIDANCE_CENTRE) == GUIDANCE_CENTRE


def may_lead(local: LocalLead, case: Case, category: Category) -> bool:
    """Return whether a property company or street office may lead a case of this category.

    The case must be within its remit, and safe to show to it. A street office may be given any category.
    """
    return (
        _may_show(local, case)
        and (local.remit.kind is RemitKind.STREET or _is_responsible_for(local, category))
        and local.remit.kind.may_lead(category.traits, category.urgency)
    )


def find_street_office(case: Case, offices: Iterable[LocalLead]) -> str | None:
    """Return the street office of a case's place, if the case is safe to show to it."""
    return next((each.code for each in offices if _may_show(each, case)), None)


def _may_show(local: LocalLead, case: Case) -> bool:
    """Return whether a case lies in the area of a property company or street office, and may be shown to it.

    It may not if it is confidential or a danger, or if its words blame that company or office.
    """
    return covers(local, case) and not (
        case.confidential or case.danger.is_active or is_blamed(local, _list_texts(case))
    )


def covers(local: LocalLead, case: Case) -> bool:
    """Return whether a case lies in one of the places of a property company or street office."""
    return any(place in local.remit.places for place in _list_places(case))


def is_blamed(local: LocalLead, texts: Iterable[str]) -> bool:
    """Return whether any of the texts may be a complaint about a property company or street office.

    Asking it for a repair does not count as a complaint.
    """
    for text in texts:
        is_mentioned = local.name in text or _CALLED[local.remit.kind].search(text)
        if complains_about(text, local.name) or (is_mentioned and _BLAME.search(text)):
            return True
    return False


def finds_fault(text: str) -> bool:
    """Return whether a text blames anybody."""
    return bool(_BLAME.search(text))


def _is_responsible_for(local: LocalLead, category: Category) -> bool:
    """Return whether a property company or street office is responsible for a category.

    It is if its remit names the category. A street office also takes the categories marked `street_leads`,
    as far as their traits and urgency allow.
    """
    if category.code in local.remit.categories:
        return True
    kind = local.remit.kind
    return (
        category.street_leads
        and kind is RemitKind.STREET
        and kind.may_lead(category.traits, category.urgency)
    )


def _list_places(case: Case) -> tuple[str, ...]:
    return (
        *([case.place.building.code] if case.place.building else []),
        case.place.grid,
        case.place.community,
    )


def _list_texts(case: Case) -> tuple[str, ...]:
    return (case.report.text, *case.report.later_words)

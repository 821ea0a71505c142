"""Checks that the district keeps a category for each purpose, and that traits fit together. Pure."""

from collections.abc import Iterator, Mapping
from datetime import date

from contracts.categories import DANGERS, REQUIRED_PURPOSES, Purpose
from contracts.category_words import FLAG_NAMES, PROCEDURE_NAMES, PURPOSE_NAMES
from contracts.procedures import Procedure, Restriction
from contracts.vocabulary import Urgency
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.errors import UnclassifiableError
from services.registry.places.organisation.traits import FLAG_PROCEDURES, derive_procedure

_URGENT = (*DANGERS, Purpose.WATCH_ALARM)
# Every other purpose needs a repair.
_PROCEDURES = {
    Purpose.STAFF_COMPLAINT: Procedure.COMPLAINT,
    Purpose.GENERAL_ENQUIRY: Procedure.APPLICATION,
    Purpose.NEIGHBOUR_DISPUTE: Procedure.DISPUTE,
}


def check_purposes(before: Mapping[str, Category], after: Mapping[str, Category], day: date) -> None:
    """Check the purposes and traits of the categories on a day, as they are after a change.

    Faults that existed before the change are ignored.

    Raises: UnclassifiableError.
    """
    had, has = _group_by_purpose(before, day), _group_by_purpose(after, day)
    if lost := [each for each in REQUIRED_PURPOSES if had[each] and not has[each]]:
        former = had[lost[0]][0]
        if after[former.code].traits.meaning > former.traits.meaning:
            raise UnclassifiableError(
                former.code, "purpose_redefined", name=former.name_zh, **_name_purposes(*lost)
            )
        raise UnclassifiableError(former.code, "purpose_lost", name=former.name_zh, **_name_purposes(*lost))
    for purpose, serving in has.items():
        if len(serving) > max(1, len(had[purpose])):
            raise UnclassifiableError(
                serving[1].code, "purpose_twice", other=serving[0].name_zh, **_name_purposes(purpose)
            )
    for code, category in after.items():
        old = before.get(code)
        if category == old or category.is_group or category.is_closed_on(day):
            continue
        known = [each.faults for each in _iter_misfits(old)] if old and not old.is_group else []
        for misfit in _iter_misfits(category):
            if misfit.faults not in known:
                raise misfit


def _group_by_purpose(categories: Mapping[str, Category], day: date) -> dict[Purpose, list[Category]]:
    found: dict[Purpose, list[Category]] = {each: [] for each in Purpose}
    for each in categories.values():
        if not each.is_group and each.valid_from <= day and not each.is_closed_on(day):
            for purpose in each.traits.purposes:
                found[purpose].append(each)
    return found


def _iter_misfits(category: Category) -> Iterator[UnclassifiableError]:
    code, traits = category.code, category.traits
    implied = derive_procedure(category.kind, category.urgency)
    if traits.procedure is Procedure.REPAIR and implied is not Procedure.REPAIR:
        yield UnclassifiableError(code, "procedure_too_open", **_name_procedure(implied))
    for purpose in traits.purposes:
        needed = _PROCEDURES.get(purpose, Procedure.REPAIR)
        if traits.procedure is not needed:
            yield UnclassifiableError(
                code, "unfit_purpose", **_name_purposes(purpose), **_name_procedure(needed)
            )
        if purpose in _URGENT and category.urgency is not Urgency.URGENT:
            yield UnclassifiableError(code, "purpose_not_urgent", **_name_purposes(purpose))
    for flag in traits.flags:
        if (needed := FLAG_PROCEDURES.get(flag, traits.procedure)) is not traits.procedure:
            name = FLAG_NAMES[flag]
            yield UnclassifiableError(
                code, "unfit_flag", flag=name.en, flag_zh=name.zh, **_name_procedure(needed)
            )
    restriction = Restriction(procedure=traits.procedure)
    if restriction.is_complaint and (category.street_leads or restriction.bars(category.department or "")):
        yield UnclassifiableError(code, "complaint_led_locally")


def _name_purposes(*purposes: Purpose) -> dict[str, str]:
    names = [PURPOSE_NAMES[each] for each in purposes]
    return {
        "purpose": ", ".join(each.en for each in names),
        "purpose_zh": "、".join(each.zh for each in names),
    }


def _name_procedure(procedure: Procedure) -> dict[str, str]:
    return {"procedure": PROCEDURE_NAMES[procedure].en, "procedure_zh": PROCEDURE_NAMES[procedure].zh}

"""Applies what a command or a row states to a category, and finds what follows for the others."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from datetime import date
from typing import Any

from msgspec.structs import replace

from contracts.categories import Flag, Purpose, Traits
from contracts.procedures import Procedure
from contracts.registry.remits import RemitKind
from contracts.vocabulary import Kind
from services.registry.places.organisation.category import TASK, Category, list_groups
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.errors import UnclassifiableError
from services.registry.places.organisation.meaning import has_new_meaning, is_same_matter
from services.registry.places.organisation.traits import (
    derive_procedure,
    propose_traits,
    set_procedure,
    sort_flags,
)
from services.registry.places.standard_categories import load_standard_categories

TRAITS = ("procedure", "purposes", "flags", "resembles")
_OF_THINGS = (Kind.EVENT, Kind.COMPONENT)
# The standard groups of disputes, petitions and welfare, with what a new category gets from them.
_GROUPS_ABOUT_PEOPLE = {
    "06": Traits(flags=(Flag.COUNTED_AS_DISPUTE,)),
    "07": Traits(procedure=Procedure.PETITION, flags=(Flag.COUNTED_AS_PETITION,)),
    "08": Traits(),
}
_PRIVATE_NAME = re.compile("私搭|乱建|违建|违法建|违章建|纠纷|信访|检举|关爱|救助")


def revise_category(
    before: Category | None,
    stated: Mapping[str, Any],
    *,
    code: str,
    on: date,
    known: Mapping[str, Category],
    new_meaning: bool | None = None,
) -> Category:
    """Return a category with the `stated` fields and traits; `known` are all categories so far.

    `new_meaning` says whether the code now means something else; if it is None, the names decide. A code with
    a new meaning keeps only its position and its task.

    Raises: UnclassifiableError.
    """
    fields = {name: value for name, value in stated.items() if name not in TRAITS}
    blank: dict[str, Any] = dict.fromkeys(TASK)
    blank |= {"parent": None, "name_zh": "", "name_en": "", "small": False, "valid_from": on}
    new = replace(before, **fields) if before else Category(code=code, **(blank | fields))
    if stated.get("resembles") and _find_standard_traits(stated["resembles"]) is None:
        raise UnclassifiableError(code, "unknown_standard")
    if before is None:
        is_stated = any(name in stated for name in ("procedure", "flags", "resembles"))
        traits = _propose(new, stated) if is_stated else _infer_unstated(new, known)
    elif is_new_meaning(before, new, stated=new_meaning):
        # If only the name changes, the procedure stays, so that cases get no more readers.
        is_name_alone = new_meaning is None and not any(name in stated for name in TASK)
        procedure = {"procedure": before.traits.procedure} if is_name_alone else {}
        traits = replace(_propose(new, procedure | dict(stated)), meaning=before.traits.meaning + 1)
        english = before.name_en if new.name_zh == before.name_zh else ""
        reset = {"name_en": english, "small": False, "photos": False, "street_leads": False}
        new = replace(new, **(reset | ({} if is_name_alone else {"valid_to": None}) | fields))
    else:
        traits = _follow_task(before, new, stated)
        if "name_en" not in fields and before.name_en == before.name_zh:
            new = replace(new, name_en="")
    new = replace(new, name_en=new.name_en or new.name_zh)
    if new.is_group:
        return replace(new, traits=Traits(meaning=traits.meaning), street_leads=False)
    return replace(new, traits=_apply_stated(traits, stated))


def is_new_meaning(before: Category, new: Category, *, stated: bool | None) -> bool:
    """Return whether a code gets another meaning. It does if it becomes a group or ceases to be one."""
    if before.is_group != new.is_group:
        return True
    if stated is None:
        return not is_same_matter(before, new)
    # A file that is loaded twice gives the new meaning once.
    return stated and any(
        getattr(before, name) != getattr(new, name) for name in ("name_zh", "parent", *TASK)
    )


def _find_standard_traits(code: str | None) -> Traits | None:
    standard = load_standard_categories().get(code or "")
    return None if standard is None or standard.is_group else standard.traits


def _propose(new: Category, stated: Mapping[str, Any]) -> Traits:
    like = _find_standard_traits(stated.get("resembles"))
    return propose_traits(new.kind, new.urgency, like, procedure=stated.get("procedure"))


def _infer_unstated(new: Category, known: Mapping[str, Category]) -> Traits:
    """Return the traits that a new category's kind, urgency, name and standard group imply."""
    standard = load_standard_categories()
    parent = new.parent or ""
    is_standard = parent in standard and parent in known and is_same_matter(standard[parent], known[parent])
    of_group = _GROUPS_ABOUT_PEOPLE.get(parent) if is_standard else None
    like = of_group or Traits()
    is_personal = of_group is not None or _names_private_matter(new)
    public = (Flag.OUTAGE, Flag.PUBLISHABLE) if new.kind in _OF_THINGS else (Flag.OUTAGE,)
    implied = derive_procedure(new.kind, new.urgency)
    procedure = like.procedure if implied is Procedure.REPAIR else implied
    return set_procedure(Traits(procedure=procedure, flags=like.flags if is_personal else public), procedure)


def _follow_task(before: Category, new: Category, stated: Mapping[str, Any]) -> Traits:
    """Return a category's traits, adjusted to a procedure, kind, urgency or name that changes."""
    traits = before.traits
    was, implied = (derive_procedure(each.kind, each.urgency) for each in (before, new))
    procedure = stated.get("procedure") or (implied if traits.procedure is was else traits.procedure)
    if procedure is not traits.procedure:
        traits = set_procedure(traits, procedure)
    if before.kind in _OF_THINGS and new.kind not in _OF_THINGS:
        traits = replace(traits, flags=sort_flags(set(traits.flags) - {Flag.PUBLISHABLE}))
    if _names_private_matter(new) and not _names_private_matter(before):
        traits = replace(traits, flags=sort_flags(set(traits.flags) - {Flag.PUBLISHABLE, Flag.OUTAGE}))
    return traits


def _names_private_matter(category: Category) -> bool:
    return _PRIVATE_NAME.search(category.name_zh) is not None


def _apply_stated(traits: Traits, stated: Mapping[str, Any]) -> Traits:
    purposes = stated.get("purposes", traits.purposes)
    return replace(
        traits,
        purposes=tuple(each for each in Purpose if each in purposes),
        flags=sort_flags(stated.get("flags", traits.flags)),
        resembles=stated.get("resembles", traits.resembles) or None,
    )


def add_consequences(
    changed: Mapping[str, Category], known: Mapping[str, Category], *, named: Collection[str], on: date
) -> dict[str, Category]:
    """Return the changed categories together with those that must change with them.

    A purpose that one category gains is removed from the one that had it. The categories below a code with a
    new meaning are closed, unless the same change has `named` them.
    """
    found = dict(changed)
    redefined = {code for code, each in changed.items() if has_new_meaning(known.get(code), each)}
    gained = {
        code: set(each.traits.purposes) - set(known[code].traits.purposes if code in known else ())
        for code, each in changed.items()
    }
    moving = set().union(*gained.values())
    tree = {**known, **changed}
    for code, each in tree.items():
        kept = tuple(p for p in each.traits.purposes if p not in moving or p in gained.get(code, ()))
        if kept != each.traits.purposes:
            found[code] = replace(each, traits=replace(each.traits, purposes=kept))
        is_orphan = code not in named and not redefined.isdisjoint(list_groups(each, tree))
        if is_orphan and not each.is_closed_on(on):
            found[code] = replace(found.get(code, each), valid_to=on)
    return found


def _is_lost(kind: RemitKind, old: Category | None, new: Category) -> bool:
    """Return whether a change takes a category from the local departments of a kind."""
    has_new_traits = old is not None and old.traits != new.traits
    return has_new_meaning(old, new) or (has_new_traits and not kind.may_lead(new.traits, new.urgency))


def iter_trimmed_remits(
    departments: Iterable[Department], changed: Mapping[str, Category], known: Mapping[str, Category]
) -> Iterator[Department]:
    """Yield the local departments that lose a category: it has a new meaning, or is no longer for them."""
    for each in departments:
        if (remit := each.remit) is None:
            continue
        lost = {code for code, new in changed.items() if _is_lost(remit.kind, known.get(code), new)}
        if not lost.isdisjoint(remit.categories):
            kept = tuple(code for code in remit.categories if code not in lost)
            yield replace(each, remit=replace(remit, categories=kept))

"""Publishes the versions of reference data that have come into force."""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from contracts.categories import Traits
from contracts.registry.events import CategoryDefined, Tier
from contracts.registry.views.imports import ImportState
from contracts.registry.views.reference import ReferenceKind
from services.registry.definitions import DefinitionStore
from services.registry.places.calendar.repository import WorkingHoursStore
from services.registry.places.organisation.category import Category, list_groups
from services.registry.places.organisation.community import build_bodies
from services.registry.places.organisation.moved_buildings import MovedPlaces
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import (
    Bodies,
    CategoryStore,
    DepartmentStore,
    PlaceStore,
)
from services.registry.places.organisation.version import Definition, Version
from services.registry.places.organisation.version_repository import Versions
from services.registry.places.reference.progress import Progress, iter_without_progress

# Parts are published after what they belong to.
_ORDER = list(Tier)
_STORES: dict[ReferenceKind, tuple[type[DefinitionStore[str, Any]], str]] = {
    ReferenceKind.PLACE: (PlaceStore, "place"),
    ReferenceKind.DEPARTMENT: (DepartmentStore, "department"),
    ReferenceKind.CATEGORY: (CategoryStore, "category"),
    ReferenceKind.WORKING_HOURS: (WorkingHoursStore, "working-hours"),
}


def publish_versions(
    due: Iterable[Version], uow: UnitOfWork, *, last: int, progress: Progress = iter_without_progress
) -> dict[tuple[str, str, Any], Version]:
    """Apply and publish the due versions, numbering them from `last` + 1; return them by key."""
    number, published = last, {}
    due = list(due)
    has_categories = any(each.kind is ReferenceKind.CATEGORY for each in due)
    before = uow.store(CategoryStore).load_all() if has_categories else {}
    ordered = sorted(
        due, key=lambda each: (each.since, _rank_for_publication(each.definition, before), each.code)
    )
    uow.store(PlaceStore).prefetch(each.code for each in ordered if each.kind is ReferenceKind.PLACE)
    changed = {each.code: each.definition for each in ordered if isinstance(each.definition, Category)}
    after = before | changed
    uow.store(CategoryStore).prefetch(changed)
    for each in progress(ImportState.WRITING, ordered):
        store, subject = _STORES[each.kind]
        value: Any = each.definition
        if isinstance(value, Place) and _changes_parent(value, uow):
            uow.store(MovedPlaces).append(value.code)
        is_category = isinstance(value, Category)
        event = _build_category_event(value, after, each.since, uow) if is_category else value.to_event()
        uow.store(store).define(each.code, value, event, subject=f"{subject}:{each.code}")
        number += 1
        published[each.key] = msgspec.structs.replace(each, number=number)
        uow.store(Versions).put(each.key, published[each.key])
        if isinstance(value, Place):
            for body in build_bodies([value]):
                uow.store(Bodies).append(body)
    for code, category in before.items():
        groups = list_groups(category, after)
        if code not in changed and not category.is_group and groups != list_groups(category, before):
            uow.store(CategoryStore).announce(
                code, category, category.to_event(groups), subject=f"category:{code}"
            )
    return published


def _build_category_event(
    category: Category, tree: Mapping[str, Category], since: date, uow: UnitOfWork
) -> CategoryDefined | None:
    """Return a category's event. Other services know no groups, so for them a new group has ended."""
    stored = uow.store(CategoryStore).get(category.code)
    if category.is_group and stored is not None and not stored.value.is_group:
        was = stored.value
        traits = Traits(procedure=was.traits.procedure, meaning=category.traits.meaning)
        category = msgspec.structs.replace(was, traits=traits, valid_to=min(since, was.valid_to or since))
    return category.to_event(list_groups(category, tree))


def _changes_parent(place: Place, uow: UnitOfWork) -> bool:
    stored = uow.store(PlaceStore).get(place.code)
    return stored is not None and stored.value.parent != place.parent


def _rank_for_publication(definition: Definition, before: Mapping[str, Category]) -> int:
    """Rank a category that gives up a purpose last, so that the purpose always has a holder."""
    if isinstance(definition, Place):
        return _ORDER.index(definition.tier)
    old = before.get(definition.code)
    if isinstance(definition, Category) and old is not None and old.traits.purposes:
        is_kept = set(old.traits.purposes) <= set(definition.traits.purposes)
        return len(_ORDER) + (0 if is_kept else 1)
    return len(_ORDER)

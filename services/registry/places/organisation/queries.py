"""Public query handlers for places, categories and departments."""

from collections.abc import Iterable, Mapping
from datetime import date
from functools import cache

import msgspec
from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from chassis.refusal import Invalid, NotFound
from contracts.registry.events import Tier
from contracts.registry.queries.organisation import GetPlaceHistory
from contracts.registry.queries.people import GetCommunity
from contracts.registry.queries.reference import ListCategories, ListDepartments, ListPlaces
from contracts.registry.views.organisation import PlaceHistory
from contracts.registry.views.people import CommunityView
from contracts.registry.views.reference import (
    CategoryView,
    DepartmentView,
    EarlierName,
    PlaceView,
    ReferenceKind,
)
from services.registry.places.organisation import repository
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.history import History
from services.registry.places.organisation.names import map_qualifiers
from services.registry.places.organisation.place import Place, is_code
from services.registry.places.organisation.version import list_earlier_names
from services.registry.places.organisation.version_repository import list_versions

# About as many as one message holds. Only flats and doorways are ever more.
MAX_PLACES = 25_000


def list_places(database: Database, query: ListPlaces) -> tuple[PlaceView, ...]:
    """Return the places that exist on a day, today by default. Raises: Invalid."""
    if query.parent is not None and not is_code(query.parent):
        raise Invalid("not a valid code", field="parent")
    with database.reading() as connection:
        found = repository.list_places_on(
            connection,
            query.on,
            parent=query.parent,
            tier=query.tier,
            ended=query.ended,
            limit=MAX_PLACES + 1,
        )
        if len(found) > MAX_PLACES:
            raise Invalid("too many places; ask for those of one parent", field="parent", reason="required")
        versions = list_versions(connection)
        units = repository.list_units(connection)
    if query.on is not None:
        found = _revert_to_day(found, History(versions, lambda _: None), query, query.on)
    views = _build_views_with_earlier_names(
        found, PlaceView, list_earlier_names(versions), ReferenceKind.PLACE
    )
    return _add_street_names(views, units)


def _add_street_names(views: tuple[PlaceView, ...], units: list[Place]) -> tuple[PlaceView, ...]:
    """Return the views with each community's `street` filled in.

    A community whose name also occurs in another street gets its street's name as `qualifier` too, and so do
    its grids.
    """
    streets = {each.code: each.name_zh for each in units if each.tier is Tier.STREET}
    if not streets:
        return views
    qualifiers = map_qualifiers(units)
    return tuple(
        msgspec.structs.replace(
            each,
            street=streets.get(each.parent or "", msgspec.UNSET),
            qualifier=qualifiers.get(each.code) or qualifiers.get(each.parent or "", msgspec.UNSET),
        )
        for each in views
    )


def _revert_to_day(found: list[Place], history: History, query: ListPlaces, day: date) -> list[Place]:
    """Replace changed places with their versions of `day`, keeping today's names."""
    changed = history.changed
    places = [each for each in found if each.code not in changed]
    for code in changed:
        place = history.find_place(code, day)
        latest = history.find_place(code, date.max)
        if place is None or latest is None:
            continue
        is_wanted = query.parent in (None, place.parent) and query.tier in (None, place.tier)
        if is_wanted and (query.ended or place.exists_on(day)):
            places.append(msgspec.structs.replace(place, name_zh=latest.name_zh, name_en=latest.name_en))
    return sorted(places, key=lambda each: each.code)


def get_place_history(database: Database, query: GetPlaceHistory) -> PlaceHistory:
    """Return the communities and grids that have been responsible for a place. Raises: NotFound."""
    with database.snapshot() as connection:

        @cache
        def present(code: str) -> Place | None:
            known = repository.PlaceStore.find(connection, [code]).get(code)
            return known and known.value

        periods = History(list_versions(connection), present).list_periods(query.code)
        day = query.on
    if not periods:
        raise NotFound
    return PlaceHistory(
        code=query.code,
        items=tuple(each for each in periods if day is None or each.since <= day < (each.until or date.max)),
    )


def list_categories(database: Database, _query: ListCategories) -> tuple[CategoryView, ...]:
    """Return the categories of all levels, including closed ones, which old cases still use."""
    with database.reading() as connection:
        found = repository.list_all_categories(connection)
        names = list_earlier_names(list_versions(connection))
    views = _build_views_with_earlier_names(found, CategoryView, names, ReferenceKind.CATEGORY)
    return tuple(
        replace(view, procedure=each.traits.procedure) for view, each in zip(views, found, strict=True)
    )


def list_departments(database: Database, _query: ListDepartments) -> tuple[DepartmentView, ...]:
    """Return the departments."""
    with database.reading() as connection:
        found = repository.list_all_departments(connection)
        names = list_earlier_names(list_versions(connection))
    views = _build_views_with_earlier_names(found, DepartmentView, names, ReferenceKind.DEPARTMENT)
    return tuple(
        replace(view, is_local=True) if each.is_local else view
        for view, each in zip(views, found, strict=True)
    )


def get_community(database: Database, query: GetCommunity) -> CommunityView:
    """Return a community's local organisations and resident groups. Raises: NotFound."""
    if not is_code(query.code):
        raise NotFound
    with database.reading() as connection:
        found = repository.load_community(connection, query.code)
    if not found.bodies:
        raise NotFound
    return found


def _build_views_with_earlier_names[V: (PlaceView, CategoryView, DepartmentView)](
    found: Iterable[Place | Category | Department],
    view: type[V],
    names: Mapping[tuple[ReferenceKind, str], tuple[EarlierName, ...]],
    kind: ReferenceKind,
) -> tuple[V, ...]:
    views = (_build_view(each, view) for each in found)
    return tuple(
        msgspec.structs.replace(each, earlier_names=names[kind, each.code])
        if (kind, each.code) in names
        else each
        for each in views
    )


def _build_view[V: (PlaceView, CategoryView, DepartmentView)](
    item: Place | Category | Department, view: type[V]
) -> V:
    fields = msgspec.structs.asdict(item)
    if fields.get("number") is None:
        fields.pop("number", None)
    return msgspec.convert(fields, view)


QUERIES = (
    answer_anyone(ListPlaces, list_places),
    answer_anyone(GetPlaceHistory, get_place_history),
    answer_anyone(ListCategories, list_categories),
    answer_anyone(ListDepartments, list_departments),
    answer_anyone(GetCommunity, get_community),
)

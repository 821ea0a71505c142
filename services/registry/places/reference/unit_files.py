"""Stores what a list of units adds and changes."""

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.refusal import Invalid
from chassis.tables.reader import Table
from contracts.registry.commands.reference import LoadReference
from contracts.registry.events import Tier
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import UNITS, Place
from services.registry.places.reference import units
from services.registry.places.reference.draft import Draft
from services.registry.places.reference.loaded import NOTHING, Loaded
from services.registry.places.reference.unlisted_departments import list_unlisted_departments


def load(table: Table, command: LoadReference, draft: Draft, uow: UnitOfWork) -> Loaded:
    """Store a list's units, and say how its rows were understood. Raises: Invalid, InvalidReference."""
    on = to_local_day(uow.now)
    if command.on not in (None, on):
        raise Invalid("units hold from today on", field="on")
    places = draft.list_definitions(Place).values()
    departments = draft.list_definitions(Department)
    categories = [
        each
        for each in draft.list_definitions(Category).values()
        if each.valid_to is None or on < each.valid_to
    ]
    known = units.Known(
        departments,
        places=[each for each in places if each.tier in UNITS and each.exists_on(on)],
        district_name=next((each.name_zh for each in places if each.tier is Tier.DISTRICT), ""),
        district_wide=draft.list_district_wide(),
    )
    chosen = command.units.same if command.units else {}
    plan = units.plan_units(table, known, chosen)
    unlisted = list_unlisted_departments(plan.unmatched, categories, plan.rows, chosen)
    outcome = replace(
        NOTHING,
        units=plan.rows,
        unlisted_departments=unlisted,
        unused_columns=units.list_unused_columns(table, plan.rows),
    )
    return Loaded(tuple(draft.save_departments(plan.departments)), outcome)

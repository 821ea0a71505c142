"""Stores a district's sheet of categories."""

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.tables.reader import Table
from contracts.registry.commands.reference import LoadReference
from contracts.registry.views.category_sheets import CategoryChoices
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.reference.category_sheets.plan import plan_sheet
from services.registry.places.reference.draft import Draft
from services.registry.places.reference.errors import InvalidReference
from services.registry.places.reference.loaded import NOTHING, Loaded


def load(table: Table, command: LoadReference, draft: Draft, uow: UnitOfWork) -> Loaded:
    """Store the sheet's categories. Raises: InvalidFile, InvalidReference, ReferenceDataError."""
    plan = plan_sheet(
        table,
        command.categories or CategoryChoices(),
        known=draft.list_definitions(Category),
        departments=draft.list_definitions(Department).values(),
        on=command.on or to_local_day(uow.now),
        can_ask=command.choice.ask,
    )
    try:
        changes = draft.save(plan.categories)
    except InvalidReference as refusal:
        raise refusal.add_row(plan.rows.get(str(refusal.fields["item"]))) from None
    unused = tuple(each.heading for each in table.columns if each.name is None and each.heading != "序号")
    return Loaded(tuple(changes), replace(NOTHING, categories=plan.preview, unused_columns=unused))

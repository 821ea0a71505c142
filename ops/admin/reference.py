"""Administers the reference data of a running cell from the command line."""

from datetime import date

from contracts.envelope import uuid7
from contracts.registry.commands.outlines import LoadOutlines
from contracts.registry.commands.reference import LoadReference, SetWorkingHours
from contracts.registry.queries.reference import ExportReference, ListReferenceChanges
from contracts.registry.views.reference import ReferenceChange, ReferenceChanges, ReferenceKind
from ops.admin.service_database import (
    AT_THE_MACHINE,
    DatabaseUrls,
    make_operator_context,
    open_service_database,
)
from services.registry.places.reference import handlers, outline_files, queries


class ReferenceAdmin:
    """Reads and changes places, categories, departments and working hours. Raises: OperatorError."""

    def __init__(self, databases: DatabaseUrls) -> None:
        self._databases = databases

    def load(self, command: LoadReference | LoadOutlines, *, dry_run: bool) -> ReferenceChanges:
        """Store what a file holds; with `dry_run`, only return what would change."""
        with open_service_database(self._databases, "registry") as database:
            # Unlike `writing`, `transaction` does not flush the unit of work, so a dry run stores nothing.
            begin = database.transaction if dry_run else database.writing
            with begin(make_operator_context()) as uow:
                if isinstance(command, LoadOutlines):
                    return outline_files.load(command, uow)
                return handlers.load(command, uow)

    def set_hours(self, hours: str, *, on: date) -> ReferenceChange:
        """Change the working hours from a day on."""
        command = SetWorkingHours(command_id=uuid7(), on=on, hours=hours)
        with (
            open_service_database(self._databases, "registry") as database,
            database.writing(make_operator_context()) as uow,
        ):
            return handlers.set_working_hours(command, uow)

    def list_changes(self) -> ReferenceChanges:
        """Return the version and every change, the latest first."""
        with open_service_database(self._databases, "registry") as database:
            return queries.list_changes(database, AT_THE_MACHINE, ListReferenceChanges())

    def export_table(self, kind: ReferenceKind) -> str:
        """Return the present places, categories or departments as CSV."""
        with open_service_database(self._databases, "registry") as database:
            return queries.export_reference(database, AT_THE_MACHINE, ExportReference(kind=kind)).content

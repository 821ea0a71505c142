"""Administers the reference data of a running cell from the command line."""

from datetime import date

from contracts.envelope import uuid7
from contracts.registry.commands.outlines import LoadOutlines
from contracts.registry.commands.reference import LoadReference, SetWorkingHours
from contracts.registry.queries.reference import CheckReference, ExportReference, ListReferenceChanges
from contracts.registry.views.outlines import Coordinates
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

    def load(
        self, content: bytes, *, on: date | None, dry_run: bool, coordinates: Coordinates = Coordinates.WGS_84
    ) -> ReferenceChanges:
        """Apply a file's changes from the day `on`; with `dry_run`, only return them."""
        with open_service_database(self._databases, "registry") as database:
            if dry_run:
                query = CheckReference(content=content, on=on, coordinates=coordinates)
                return queries.check_reference(database, make_operator_context(), query)
            command = LoadReference(command_id=uuid7(), content=content, on=on, coordinates=coordinates)
            with database.writing(make_operator_context()) as uow:
                return handlers.load(command, uow)

    def load_outlines(self, command: LoadOutlines, *, dry_run: bool) -> ReferenceChanges:
        """Store the outlines in a file; with `dry_run`, only return what would change."""
        with open_service_database(self._databases, "registry") as database:
            # What is not flushed is not stored.
            begin = database.transaction if dry_run else database.writing
            with begin(make_operator_context()) as uow:
                return outline_files.load(command, uow)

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

"""Imports persons and units from the command line; registry does the work."""

import os
import time
from collections.abc import Iterator
from uuid import UUID

from chassis.context import Context
from chassis.crypto.transit import Recipient, seal_for
from chassis.principal import SYSTEM, Principal
from contracts.envelope import uuid7
from contracts.intake.views.exports import Language
from contracts.registry.commands.imports import StartImport
from contracts.registry.queries.imports import GetImport, GetImportFile
from contracts.registry.views.imports import ImportState, ImportView
from contracts.registry.views.people import ImportKind
from contracts.tables import TableChoice
from contracts.vocabulary import Role
from ops.admin.service_database import open_service_database
from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.processes import build_person_key_variables
from ops.servers.servers import Servers
from services.registry.residents.imports import background
from services.registry.residents.imports.job import MAX_BYTES
from services.registry.residents.people import reads
from services.registry.residents.people.settings import get_person_settings

_POLL_S = 0.5
_UNFINISHED = (ImportState.QUEUED, ImportState.CHECKING, ImportState.WRITING)


class PeopleAdmin:
    """Imports files for one community, or else for the whole district. Raises: OperatorError."""

    def __init__(self, cell: Cell, community: str | None) -> None:
        # Registry's functions find the keys where its process does.
        os.environ.update(build_person_key_variables(cell) | {"QIAOTOU_MODE": cell.mode})
        get_person_settings.cache_clear()
        self._databases = Servers(cell).databases
        if community is None:
            self._principal = Principal(subject=SYSTEM, roles=frozenset({SYSTEM, Role.OPERATOR}))
            return
        self._principal = Principal(
            subject=SYSTEM, roles=frozenset({SYSTEM, Role.CLERK}), scope={"community": community}
        )
        with open_service_database(self._databases, "registry") as database, database.reading() as connection:
            if reads.find_place_community(connection, community) != community:
                raise OperatorError(f"There is no community {community}.")

    def start(
        self,
        content: bytes,
        *,
        kind: str,
        choice: TableChoice,
        correct: bool,
        skip_faulty: bool,
        dry_run: bool,
        language: str,
    ) -> UUID:
        """Submit a file, and return the id of its import."""
        command = StartImport(
            command_id=uuid7(),
            import_id=uuid7(),
            kind=ImportKind(kind),
            content=seal_for(get_person_settings().vault.recipient().public, content),
            choice=choice,
            correct=correct,
            skip_faulty=skip_faulty,
            dry_run=dry_run,
            language=Language(language),
        )
        context = Context(principal=self._principal, correlation_id=str(command.command_id))
        with open_service_database(self._databases, "registry") as database, database.writing(context) as uow:
            return background.start(command, uow).import_id

    def follow(self, import_id: UUID) -> Iterator[ImportView]:
        """Yield the progress of an import until it ends."""
        with open_service_database(self._databases, "registry") as database:
            while True:
                found = background.get_import(database, self._principal, GetImport(import_id=import_id))
                yield found
                if found.state not in _UNFINISHED:
                    return
                time.sleep(_POLL_S)

    def fetch_result(self, import_id: UUID) -> bytes:
        """Return the result file."""
        reader = Recipient()
        query = GetImportFile(import_id=import_id, reader=reader.public)
        with open_service_database(self._databases, "registry") as database:
            found = background.get_import_file(database, self._principal, query)
        return reader.open(found.content, max_bytes=4 * MAX_BYTES)

"""Handlers for files of outlines, which are refused like other reference data."""

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from contracts.registry.commands.outlines import LoadOutlines
from contracts.registry.queries.outlines import CheckOutlines
from contracts.registry.views.outlines import OutlinePreview
from contracts.registry.views.reference import ReferenceChanges
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.version_repository import Versions
from services.registry.places.outlines.handlers import load_outlines
from services.registry.places.outlines.queries import check_outlines
from services.registry.places.reference.errors import InvalidReference


def load(asked: LoadOutlines, uow: UnitOfWork) -> ReferenceChanges:
    """Store the outlines in a file. Raises: Forbidden, InvalidReference."""
    version = uow.store(Versions).get_last_number()
    try:
        return ReferenceChanges(version=version, items=load_outlines(asked, uow, version=version))
    except ReferenceDataError as error:
        raise InvalidReference.from_error(error) from error


def check(database: Database, principal: Principal, query: CheckOutlines) -> OutlinePreview:
    """Return the preview of a file. Raises: Forbidden, InvalidReference."""
    try:
        return check_outlines(database, principal, query)
    except ReferenceDataError as error:
        raise InvalidReference.from_error(error) from error


COMMANDS = (command(LoadOutlines, load),)
QUERIES = (answer(CheckOutlines, check),)

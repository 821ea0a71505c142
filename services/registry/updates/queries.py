"""Lists the updates to the register for a grid's workers and its service centre."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.cursors import Cursors
from chassis.data import direct
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid
from contracts.registry.queries.updates import CountRegisterUpdates, ListRegisterUpdates
from contracts.registry.views.updates import (
    RegisterUpdateCount,
    RegisterUpdatePage,
    RegisterUpdateView,
    UpdateDetails,
)
from services.registry.care.rounds import repository as rounds
from services.registry.care.rounds import residents
from services.registry.care.rounds.authority import carer, require_carer
from services.registry.care.rounds.queries import LARGEST_PAGE, grids_in_care
from services.registry.residents.people import masking
from services.registry.residents.updates.repository import RegisterUpdates
from services.registry.residents.updates.update import RegisterUpdate
from services.registry.updates.entering import find_on_record

_IN_GRIDS = "building IN (SELECT code FROM place WHERE parent = ANY(%(grids)s))"
_PAGE = f"""
WHERE {_IN_GRIDS} ORDER BY settled_at DESC NULLS FIRST, submitted_at, update_id
LIMIT %(limit)s OFFSET %(offset)s
"""
_COUNT = f"""
SELECT count(*), count(*) FILTER (WHERE due_at < %(now)s) FROM register_update
WHERE settled_at IS NULL AND {_IN_GRIDS}
"""  # noqa: S608 - a constant
_LARGEST_OFFSET = 1_000_000


class Cursor(NamedTuple):
    """How many updates the earlier pages had."""

    offset: int


CURSORS = Cursors(Cursor)


def list_updates(database: Database, principal: Principal, query: ListRegisterUpdates) -> RegisterUpdatePage:
    """Return the updates of the caller's grids. Raises: Forbidden, Invalid, MalformedCursor."""
    require_carer(principal)
    if not 1 <= query.limit <= LARGEST_PAGE:
        raise Invalid(f"1 to {LARGEST_PAGE}", field="limit")
    offset = min(abs((CURSORS.decode(query.cursor) or Cursor(0)).offset), _LARGEST_OFFSET)
    with database.reading() as connection:
        given = {"grids": list(grids_in_care(connection, principal)), "limit": query.limit + 1}
        found = RegisterUpdates.read(connection, _PAGE, given | {"offset": offset})
        updates, further = CURSORS.page(found, query.limit, lambda _: Cursor(offset + query.limit))
        items = _views(connection, principal, updates)
    residents.log_access(
        database, principal, (), persons=(each.person_id for each in updates if each.person_id)
    )
    return RegisterUpdatePage(items=items, next_cursor=further)


def count_updates(
    database: Database, principal: Principal, _query: CountRegisterUpdates
) -> RegisterUpdateCount:
    """Count the updates that wait in the caller's grids. Raises: Forbidden."""
    require_carer(principal)
    with database.reading() as connection:
        given = {"grids": list(grids_in_care(connection, principal)), "now": cell_now(connection)}
        ((waiting, late),) = direct.rows(connection, _COUNT, given)
    return RegisterUpdateCount(waiting=waiting, late=late)


def _views(
    connection: Connection, principal: Principal, updates: Sequence[RegisterUpdate]
) -> tuple[RegisterUpdateView, ...]:
    origins = {each.update_id: _present_home(connection, principal, each) for each in updates}
    homes = {*origins.values(), *(each.content.details.household for each in updates)}
    addresses = rounds.addresses(connection, homes)
    names = rounds.names(
        connection, {by for each in updates for by in (each.submitted_by, each.settled_by) if by}
    )
    return tuple(
        RegisterUpdateView(
            update_id=each.update_id,
            state=each.state,
            details=_masked(each.content.details) if each.settled_at else each.content.details,
            original=_masked(each.content.original) if each.content.original else None,
            address=addresses.get(each.content.details.household),
            moves_from=addresses.get(origins[each.update_id]),
            submitted_by=names.get(each.submitted_by, ""),
            submitted_at=each.submitted_at,
            due_at=each.due_at,
            settled_by=names.get(each.settled_by) if each.settled_by else None,
            settled_at=each.settled_at,
            reason=each.content.reason,
        )
        for each in updates
    )


def _present_home(connection: Connection, principal: Principal, update: RegisterUpdate) -> str | None:
    """Return where a waiting newcomer is on record, if the caller looks after that household too."""
    if update.settled_at or update.content.details.birthday is None:
        return None
    known = find_on_record(connection, update.content.details)
    home = None if known is None else residents.home_of(connection, known.person_id)
    return home.household if home and carer(principal, community=home.community, grid=home.grid) else None


def _masked(details: UpdateDetails) -> UpdateDetails:
    return replace(
        details,
        phone=details.phone and masking.phone(details.phone),
        id_number=details.id_number and masking.id_number(details.id_number),
    )


QUERIES = (answer(ListRegisterUpdates, list_updates), answer(CountRegisterUpdates, count_updates))

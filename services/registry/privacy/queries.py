"""Query handlers for a community's pending data requests, and for one person's requests."""

from uuid import UUID

from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.registry.queries.privacy import ListDataRequests
from contracts.registry.views.privacy import DataRequestItem, DataRequestList, DataRequestView, DataWish
from services.registry.privacy import repository
from services.registry.privacy.request import DataRequest
from services.registry.residents.people import masking, reads
from services.registry.residents.people.authority import require_managed_community
from services.registry.residents.people.sealed import decrypt_person
from services.registry.residents.people.settings import get_person_settings

MAX_REQUESTS = 200


def list_data_requests(database: Database, principal: Principal, _query: ListDataRequests) -> DataRequestList:
    """Return the pending data requests of the caller's community. Raises: Forbidden."""
    community = require_managed_community(principal)
    with database.reading() as connection:
        found = repository.list_pending(connection, community, limit=MAX_REQUESTS)
        return DataRequestList(items=tuple(_build_pending_item(connection, each) for each in found))


def _build_pending_item(connection: Connection, request: DataRequest) -> DataRequestItem:
    """Build the view of a pending request, with the person's name masked.

    For a deletion, the view also lists the reasons why the data is still needed.
    """
    row = reads.find_person(connection, request.person_id)
    is_deletion = request.kind is DataWish.DELETION
    return DataRequestItem(
        request_id=request.request_id,
        person_id=request.person_id,
        name="" if row is None else masking.mask_name(decrypt_person(row, get_person_settings().vault).name),
        kind=request.kind,
        state=request.state,
        text=request.text or "",
        asked_at=request.asked_at,
        checked_by=request.checked_by,
        still_needed=repository.find_reasons_to_keep(connection, request.person_id) if is_deletion else (),
    )


def list_own_requests(connection: Connection, person_id: UUID) -> tuple[DataRequestView, ...]:
    """Return a person's data requests, newest first."""
    return tuple(
        DataRequestView(
            request_id=each.request_id,
            kind=each.kind,
            state=each.state,
            text=each.text or "",
            asked_at=each.asked_at,
            answer=each.answer,
            answered_at=each.answered_at,
        )
        for each in repository.list_by_person(connection, person_id)
    )


QUERIES = (answer(ListDataRequests, list_data_requests),)

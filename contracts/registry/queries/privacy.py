"""Queries about a person's own data, and requests to correct or delete it."""

from typing import ClassVar
from uuid import UUID

from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.privacy import DataRequestList, PersonRecord


class GetOwnRecord(RegistryQuery[PersonRecord]):
    """What the register knows of the caller, and who has seen it."""

    method: ClassVar[str] = "own_record"


class HandOutRecord(RegistryWritingQuery[PersonRecord]):
    """What the register knows of a person, for that person at the window. It is recorded with its reason."""

    method: ClassVar[str] = "hand_out_record"
    person_id: UUID
    reason: str


class ListDataRequests(RegistryQuery[DataRequestList]):
    """What people of your community ask about their data, as far as it waits for staff; the oldest first."""

    method: ClassVar[str] = "list_data_requests"

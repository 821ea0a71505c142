"""Queries about a person's own data, and requests to correct or delete it."""

from typing import ClassVar
from uuid import UUID

from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.privacy import DataRequestList, PersonRecord


class GetOwnRecord(RegistryQuery[PersonRecord]):
    """The caller's full record in the register, and the log of its disclosures."""

    method: ClassVar[str] = "own_record"


class HandOutRecord(RegistryWritingQuery[PersonRecord]):
    """A person's full record, to hand to them at the window. The disclosure is logged with its reason."""

    method: ClassVar[str] = "hand_out_record"
    person_id: UUID
    reason: str


class ListDataRequests(RegistryQuery[DataRequestList]):
    """Your community's pending data requests, oldest first."""

    method: ClassVar[str] = "list_data_requests"

"""The queries about the sessions of residents."""

from typing import ClassVar
from uuid import UUID

from contracts.commands.sessions import SessionStatus, SignOuts
from contracts.queries.registry import RegistryQuery


class GetAccountRevision(RegistryQuery[int]):
    """A number that grows whenever the session of some resident has to change or to end."""

    method: ClassVar[str] = "account_revision"


class GetSessionStatus(RegistryQuery[SessionStatus]):
    """What has become of the caller's session; `last_sign_out` is that of the account at the sign-in."""

    method: ClassVar[str] = "session_status"
    last_sign_out: int


class ListSignOuts(RegistryQuery[SignOuts]):
    """When a person was signed out on every device, and why."""

    method: ClassVar[str] = "sign_outs"
    person_id: UUID

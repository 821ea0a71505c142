"""Commands on residents' sessions."""

from typing import ClassVar
from uuid import UUID

from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.sessions import SignedOut


class SignOutPerson(RegistryCommand[SignedOut]):
    """Sign a person of your community out on every device, within two seconds.

    Their WeChat link and unused codes end too. Whoever has their phone number can sign in again.
    """

    method: ClassVar[str] = "sign_out_person"
    command_id: UUID
    person_id: UUID

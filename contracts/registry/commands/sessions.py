"""Commands on residents' sessions."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import limited
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.phones import PhoneCheck, PhoneConfirmed
from contracts.registry.views.sessions import SignedOut


class SignOutPerson(RegistryCommand[SignedOut]):
    """Sign a person of your community out on every device, within two seconds.

    Their WeChat link and unused codes end too. Anybody with access to their phone number can sign in again.
    """

    method: ClassVar[str] = "sign_out_person"
    command_id: UUID
    person_id: UUID


class ConfirmPhone(RegistryCommand[PhoneConfirmed]):
    """Confirm a person's phone number that staff have entered.

    The caller must be from outside the person's community. `phone` is the number that the person has named to
    you. It must be the one on record.
    """

    method: ClassVar[str] = "confirm_phone"
    secrets: ClassVar[tuple[str, ...]] = ("phone",)
    command_id: UUID
    person_id: UUID
    phone: Annotated[str, limited(minLength=1, maxLength=40)]
    checked: PhoneCheck

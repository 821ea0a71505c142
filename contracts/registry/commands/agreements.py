"""Commands on co-building agreements 共驻共建协议 between a community and local units."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.limits import described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.agreements import AgreementReceipt

MAX_PLEDGES = 50


class Pledge(msgspec.Struct, frozen=True, kw_only=True):
    """A local unit's promise and its due date."""

    about: Annotated[str, words(2, 200)]
    due_on: date


class DraftAgreement(RegistryCommand[AgreementReceipt]):
    """Draft an agreement of your community with a local unit. `contact` is never public."""

    method: ClassVar[str] = "draft_agreement"
    command_id: UUID
    agreement_id: UUID
    unit: Annotated[str, words(2, 100)]
    contact: Annotated[str, words(2, 100)]
    starts_on: date
    ends_on: Annotated[date, described("Its last day.")]
    pledges: Annotated[tuple[Pledge, ...], limited(minItems=1, maxItems=MAX_PLEDGES)]
    part_time_seat: Annotated[bool, described("The unit has a seat in the Party committee 兼职委员.")] = False
    renews: Annotated[UUID, described("The running agreement that it replaces once it is signed.")] | None = (
        None
    )


class SignAgreement(RegistryCommand[AgreementReceipt]):
    """Record that both sides have signed. From now on the agreement is public."""

    method: ClassVar[str] = "sign_agreement"
    command_id: UUID
    agreement_id: UUID


class EndAgreement(RegistryCommand[AgreementReceipt]):
    """End an agreement and its open pledges, at the request of either side. The reason is public."""

    method: ClassVar[str] = "end_agreement"
    command_id: UUID
    agreement_id: UUID
    reason: Annotated[str, words(2, 200)]


class SettlePledge(RegistryCommand[AgreementReceipt]):
    """Record that a pledge was kept or, with a `reason`, that it ended unfulfilled."""

    method: ClassVar[str] = "settle_pledge"
    command_id: UUID
    agreement_id: UUID
    commitment_id: UUID
    reason: Annotated[str, words(2, 200)] | None = None

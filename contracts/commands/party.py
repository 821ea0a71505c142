"""Party secretaries, branches and groups, and the offers of members 双重管理.

An offer is seen by its member, by the secretary of the community, and by that of the member's own
organisation. Nobody is listed who has not made one.
"""

from datetime import date
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.commands.organisation_views import BranchView
from contracts.commands.registry import RegistryCommand
from contracts.limits import Code, described, limited, words


class OfferState(StrEnum):
    """Where an offer stands."""

    OFFERED = "offered"  # 已报到
    ACTIVE = "active"  # 服务中
    ENDED = "ended"  # 已结束


class PartyReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The day on which something was recorded. It names nothing, since receipts are kept."""

    day: date


class NameSecretary(RegistryCommand[PartyReceipt]):
    """Name the Party secretary of the community or the department where somebody works."""

    method: ClassVar[str] = "name_secretary"
    command_id: UUID
    account_id: UUID


class SavePartyUnit(RegistryCommand[PartyReceipt]):
    """Put a branch on grids, or a group on buildings, from today on. Without places it is dissolved."""

    method: ClassVar[str] = "save_party_unit"
    command_id: UUID
    unit_id: UUID
    name: Annotated[str, words(2, 60)]
    places: Annotated[tuple[Code, ...], limited(maxItems=100)]
    replaces: Annotated[UUID, described("A branch or group of your community, to change it.")] | None = None


class MakeOffer(RegistryCommand[PartyReceipt]):
    """Offer your help to the community where you live. That is voluntary, and you can end it at any time."""

    method: ClassVar[str] = "make_offer"
    command_id: UUID
    offer_id: UUID
    offer: Annotated[str, words(2, 200, more=": what you will do, and what you are good at")]
    reach: Annotated[str, words(2, 100, more=": how and when you can be asked")]
    home: Annotated[Code, described("The department whose Party organisation you belong to.")] | None = None
    certificate: Annotated[str, words(2, 40, more=": the number of your certificate 一证一簿")] | None = None
    as_volunteer: Annotated[bool, described("Put your hours on your certificate as a volunteer.")] = False


class AcceptOffer(RegistryCommand[PartyReceipt]):
    """Take up an offer for the community."""

    method: ClassVar[str] = "accept_offer"
    command_id: UUID
    offer_id: UUID


class EndOffer(RegistryCommand[PartyReceipt]):
    """End an offer, without a reason. One that was never taken up is deleted."""

    method: ClassVar[str] = "end_offer"
    command_id: UUID
    offer_id: UUID


class RecordPartyService(RegistryCommand[PartyReceipt]):
    """Record what a member has done."""

    method: ClassVar[str] = "record_party_service"
    command_id: UUID
    offer_id: UUID
    day: date
    what: Annotated[str, words(2, 100)]
    minutes: Annotated[int, limited(minimum=1, maximum=1440)]


COMMANDS = (NameSecretary, SavePartyUnit, MakeOffer, AcceptOffer, EndOffer, RecordPartyService)


class PartyService(msgspec.Struct, frozen=True, kw_only=True):
    """What a member has done on a day."""

    day: date
    what: str
    minutes: int


class OfferView(msgspec.Struct, frozen=True, kw_only=True):
    """An offer of a member."""

    offer_id: UUID
    name: str
    state: OfferState
    community: str
    home: str | None
    offer: str
    reach: str
    certificate: str | None
    as_volunteer: bool
    services: tuple[PartyService, ...]


class Offers(msgspec.Struct, frozen=True, kw_only=True):
    """Your own offers, and the departments whose secretaries can follow one."""

    homes: tuple[str, ...]
    items: tuple[OfferView, ...]


class PartyWork(msgspec.Struct, frozen=True, kw_only=True):
    """What the secretary of `organisation` sees; `used` of its offers have led to a service."""

    organisation: str
    is_community: bool
    branches: tuple[BranchView, ...]
    groups: tuple[BranchView, ...]
    used: int
    offers: tuple[OfferView, ...]

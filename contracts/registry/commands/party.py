"""Commands on Party secretaries, branches and groups, and members' offers to serve 双重管理."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import Code, described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.party import PartyReceipt


class NameSecretary(RegistryCommand[PartyReceipt]):
    """Appoint a member of staff as Party secretary of their community or department."""

    method: ClassVar[str] = "name_secretary"
    command_id: UUID
    account_id: UUID


class SavePartyUnit(RegistryCommand[PartyReceipt]):
    """Assign a Party branch to grids, or a Party group to buildings, from today.

    If `places` is empty, the branch or group is dissolved.
    """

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
    """Accept a member's offer on behalf of the community."""

    method: ClassVar[str] = "accept_offer"
    command_id: UUID
    offer_id: UUID


class EndOffer(RegistryCommand[PartyReceipt]):
    """End an offer; no reason is needed. An offer that was never accepted is deleted."""

    method: ClassVar[str] = "end_offer"
    command_id: UUID
    offer_id: UUID


class RecordPartyService(RegistryCommand[PartyReceipt]):
    """Record a service that a member has performed."""

    method: ClassVar[str] = "record_party_service"
    command_id: UUID
    offer_id: UUID
    day: date
    what: Annotated[str, words(2, 100)]
    minutes: Annotated[int, limited(minimum=1, maximum=1440)]

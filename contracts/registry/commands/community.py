"""Commands on nearby facilities 便民服务圈, premises, household services 家政 and the service window."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import Code, described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.community import (
    ContactCounted,
    Facility,
    ListingReceipt,
    OfficeReceipt,
    Premises,
    Provider,
)
from contracts.registry.views.district import MAX_NUMBER_LENGTH

MAX_HOURS_LENGTH, MAX_LOCATION_LENGTH = 80, 80
_Name = Annotated[str, limited(minLength=2, maxLength=60)]


class SaveListing(RegistryCommand[ListingReceipt]):
    """Add or correct a directory entry, marked as checked today: a facility, premises or a provider."""

    method: ClassVar[str] = "save_listing"
    command_id: UUID
    listing_id: UUID
    name: _Name
    facility: Facility | None = None
    premises: Premises | None = None
    provider: Provider | None = None
    replaces: Annotated[UUID, described("An entry of your community, to correct it.")] | None = None


class RemoveListing(RegistryCommand[ListingReceipt]):
    """Remove an entry from the directory. Complaints about it remain open."""

    method: ClassVar[str] = "remove_listing"
    command_id: UUID
    listing_id: UUID
    reason: Annotated[str, words(2, 200)]


class CountContact(RegistryCommand[ContactCounted]):
    """一口受理: count an enquiry at the service window, without recording the resident or the clerk."""

    method: ClassVar[str] = "count_contact"
    command_id: UUID
    settled: Annotated[bool, described("Whether it was settled at this first contact.")]


class SaveOffice(RegistryCommand[OfficeReceipt]):
    """Set the public number, hours and location of your service centre, or of a grid of your community."""

    method: ClassVar[str] = "save_office"
    command_id: UUID
    code: Code
    number: Annotated[str, limited(maxLength=MAX_NUMBER_LENGTH), described("Never a private number.")] = ""
    hours: Annotated[str, limited(maxLength=MAX_HOURS_LENGTH)] = ""
    location: Annotated[str, limited(maxLength=MAX_LOCATION_LENGTH)] = ""

"""Commands on nearby facilities 便民服务圈, premises, household services 家政 and the service window."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.community import ContactCounted, Facility, ListingReceipt, Premises, Provider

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

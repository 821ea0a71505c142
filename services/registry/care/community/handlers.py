"""Command handlers for a community's directory and service window."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Invalid, NotFound
from contracts.registry.commands.community import CountContact, RemoveListing, SaveListing, SaveOffice
from contracts.registry.views.community import ContactCounted, ListingReceipt
from services.registry.care.community.authority import require_own_community
from services.registry.care.community.listing import StoredListing
from services.registry.care.community.offices import save_office
from services.registry.care.community.repository import Listings
from services.registry.care.counts import Count, Counts
from services.registry.care.rounds.commitment import MAX_ABOUT_LENGTH, MIN_ABOUT_LENGTH
from services.wording import fit_text

# The characters of a 统一社会信用代码 by their values (GB 32100-2015).
_CHARACTERS = "0123456789ABCDEFGHJKLMNPQRTUWXY"
_MAX_NAME_LENGTH = 60


def save_listing(command: SaveListing, uow: UnitOfWork) -> ListingReceipt:
    """Add or correct a directory entry. Raises: Forbidden, NotFound, Invalid, TextTooShort, TextTooLong."""
    community = require_own_community(uow.principal)
    if sum(each is not None for each in (command.facility, command.premises, command.provider)) != 1:
        raise Invalid("describe one facility, room or provider at a time", field="facility")
    entry = StoredListing(
        listing_id=command.listing_id
        if command.replaces is None
        else _load_own_listing(command.replaces, uow).listing_id,
        community=community,
        name=fit_text(command.name, "name", MIN_ABOUT_LENGTH, _MAX_NAME_LENGTH),
        checked_on=to_local_day(uow.now),
        facility=command.facility,
        premises=command.premises,
        provider=command.provider
        and replace(command.provider, credit_code=_validate_credit_code(command.provider.credit_code)),
    )
    uow.store(Listings).put(entry.listing_id, entry)
    return ListingReceipt(listing_id=entry.listing_id)


def _validate_credit_code(typed: str) -> str:
    """Return a unified social credit code in upper case, after verifying its check character.

    Raises: Invalid.
    """
    code = typed.upper()
    *values, check = (_CHARACTERS.find(each) for each in code or "?")
    if -1 in (*values, check) or (sum(value * 3**at for at, value in enumerate(values)) + check) % len(
        _CHARACTERS
    ):
        raise Invalid("compare the 18 characters of the credit code with the licence", field="credit_code")
    return code


def remove_listing(command: RemoveListing, uow: UnitOfWork) -> ListingReceipt:
    """Remove an entry from the directory. Raises: Forbidden, NotFound, TextTooShort, TextTooLong."""
    entry = _load_own_listing(command.listing_id, uow)
    why = fit_text(command.reason, "reason", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH)
    uow.store(Listings).put(
        entry.listing_id, replace(entry, removed_because=why, checked_on=to_local_day(uow.now))
    )
    return ListingReceipt(listing_id=entry.listing_id)


def _load_own_listing(listing_id: UUID, uow: UnitOfWork) -> StoredListing:
    community = require_own_community(uow.principal)
    entry = uow.store(Listings).get(listing_id)
    if entry is None or entry.community != community or entry.removed_because is not None:
        raise NotFound
    return entry


def count_contact(command: CountContact, uow: UnitOfWork) -> ContactCounted:
    """一口受理: count an enquiry at the service window. Raises: Forbidden."""
    today = to_local_day(uow.now)
    uow.store(Counts).append(
        Count(require_own_community(uow.principal), today, "settled_at_once", int(command.settled))
    )
    return ContactCounted(day=today)


COMMANDS: tuple[CommandRoute, ...] = (
    command(SaveListing, save_listing),
    command(RemoveListing, remove_listing),
    command(SaveOffice, save_office),
    command(CountContact, count_contact),
)

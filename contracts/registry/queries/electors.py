"""Queries about electors, for a community's staff, its election committee and proxies."""

from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.changes import Departure
from contracts.limits import Code, described, limited
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.electors import (
    EntitlementOwner,
    FoundElectors,
    Housemates,
    MemberInvitation,
    PublishedPerson,
    RulingList,
    SigningList,
)


class SearchElectors(RegistryWritingQuery[FoundElectors]):
    """Find adults who may vote in a community by name or address.

    The access is logged for each person who is found.
    """

    method: ClassVar[str] = "search_electors"
    community: Code
    q: Annotated[str, limited(minLength=1, maxLength=60), described("A part of a name or of an address.")]
    roll_id: Annotated[UUID | None, described("The roll on which to look up their entitlements.")] = None


class DescribeElectors(RegistryWritingQuery[tuple[PublishedPerson, ...]]):
    """The names under which these persons are published. Access is logged.

    Persons who may not vote in the community are left out.
    """

    method: ClassVar[str] = "describe_electors"
    community: str
    person_ids: tuple[UUID, ...]


class FindHousemates(RegistryWritingQuery[tuple[Housemates, ...]]):
    """Which of these persons share a household with each other or with one of the `others`. Access is logged.

    With `with_committee`, the members of the community's residents' committee are among the others.
    """

    method: ClassVar[str] = "find_housemates"
    community: str
    person_ids: tuple[UUID, ...]
    others: tuple[UUID, ...] = ()
    with_committee: bool = False


class FindEntitlementsAt(RegistryQuery[tuple[tuple[UUID, ...], ...]]):
    """For each group of places, the entitlements of a roll whose households are within them."""

    method: ClassVar[str] = "find_entitlements_at"
    roll_id: UUID
    groups: tuple[tuple[str, ...], ...]


class NameEntitlements(RegistryWritingQuery[dict[UUID, EntitlementOwner]]):
    """Whose voting entitlements the caller can use: the flats of each, and who made the caller their proxy.

    `givers` maps each entitlement to the persons who gave the caller a mandate for it; for the caller's own,
    it is empty. Only governance knows the givers, so no route may take them from a request. Reading a name is
    logged once per giver and day.
    """

    method: ClassVar[str] = "name_entitlements"
    roll_id: UUID
    givers: dict[UUID, tuple[UUID, ...]]


class RevealSigningList(RegistryWritingQuery[SigningList]):
    """Some entries of a roll with full names and addresses. Access is logged once per person and day.

    `departures` are the persons to mark, and `holders` the proxies to name, by entitlement.
    """

    method: ClassVar[str] = "reveal_signing_list"
    roll_id: UUID
    entitlements: tuple[UUID, ...]
    departures: dict[UUID, Departure] | UnsetType = UNSET
    holders: dict[UUID, UUID] | UnsetType = UNSET


class RevealRulings(RegistryWritingQuery[RulingList]):
    """The rulings on an election's roll, with full names. Access is logged once per person and day."""

    method: ClassVar[str] = "reveal_rulings"
    election_id: UUID
    roll_id: Annotated[UUID | None, described("The roll to compare them with.")] = None


class InviteMember(RegistryWritingQuery[MemberInvitation]):
    """Issue a link to the web client at `site` by which a member of an election committee sets a password."""

    method: ClassVar[str] = "invite_member"
    election_id: UUID
    person_id: UUID
    site: str

"""Queries about the grid worker's round and community life."""

from datetime import date
from typing import ClassVar
from uuid import UUID

from contracts.limits import Code, Cursor, PageSize
from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.community import CommunityLife, Directory
from contracts.registry.views.rounds import (
    DiaryPage,
    Doorsteps,
    GridLedger,
    HomeLedger,
    Round,
    ServiceCard,
    ServiceCards,
)
from contracts.registry.views.volunteers import Certificate, Volunteering
from contracts.registry.views.watches import Watches


class GetRound(RegistryQuery[Round]):
    """What is due in your grids, and what you have written today."""

    method: ClassVar[str] = "round"


class ListDoorsteps(RegistryQuery[Doorsteps]):
    """Every household of your grids, for choosing one without a network."""

    method: ClassVar[str] = "doorsteps"


class ListEntries(RegistryQuery[DiaryPage]):
    """The diary of your grids, newest first; of one household, or about one case."""

    method: ClassVar[str] = "diary"
    household: Code | None = None
    case_id: UUID | None = None
    since: date | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20


class GetHomeLedger(RegistryQuery[HomeLedger]):
    """Who lives in a household that you look after."""

    method: ClassVar[str] = "home_ledger"
    household: Code


class GetGridLedger(RegistryQuery[GridLedger]):
    """Who lives in the grids whose worker you are, for naming somebody without a network."""

    method: ClassVar[str] = "grid_ledger"


class ListServiceCards(RegistryQuery[ServiceCards]):
    """The service cards of your grids, for printing."""

    method: ClassVar[str] = "service_cards"


class GetServiceCard(RegistryQuery[ServiceCard]):
    """Who looks after the doorway at which this card hangs."""

    method: ClassVar[str] = "service_card"
    code: Code


class ListWatches(RegistryQuery[Watches]):
    """The watches in which you take part, and those in your grids that need you or whose person is away.

    Staff can ask for those of one household, or for the one that has become a case. Nobody gets them all.
    """

    method: ClassVar[str] = "watches"
    household: Code | None = None
    case_id: UUID | None = None


class GetVolunteering(RegistryQuery[Volunteering]):
    """The volunteers' teams of your community, and the tasks that concern you."""

    method: ClassVar[str] = "volunteering"


class GetCertificate(RegistryQuery[Certificate]):
    """The certificate of your service as a volunteer; at the window, of somebody else's."""

    method: ClassVar[str] = "certificate"
    person_id: UUID | None = None


class GetDirectory(RegistryQuery[Directory]):
    """Facilities, the communities' premises, and providers of household services."""

    method: ClassVar[str] = "directory"


class GetCommunityLife(RegistryQuery[CommunityLife]):
    """What a community has, whom it is near to, and how it has kept its word in the last half-year."""

    method: ClassVar[str] = "community_life"
    code: Code

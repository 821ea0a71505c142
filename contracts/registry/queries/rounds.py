"""Queries about the grid worker's round and community life."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.limits import Code, Cursor, PageSize, described
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.community import CareCounts, CommunityLife, Directory, Offices
from contracts.registry.views.rounds import (
    DiaryPage,
    Doorsteps,
    ErrandPage,
    ErrandView,
    GridLedger,
    HomeLedger,
    Round,
    ServiceCard,
    ServiceCards,
)
from contracts.registry.views.volunteers import Certificate, Volunteering
from contracts.registry.views.watches import WatchContacts, Watches


class GetRound(RegistryQuery[Round]):
    """The commitments due in your grids, and your totals for today."""

    method: ClassVar[str] = "round"


class ListDoorsteps(RegistryQuery[Doorsteps]):
    """Every household of your grids, for offline use."""

    method: ClassVar[str] = "doorsteps"


class ListEntries(RegistryQuery[DiaryPage]):
    """The diary of your grids, newest first; of one household, or about one case."""

    method: ClassVar[str] = "diary"
    household: Code | None = None
    case_id: UUID | None = None
    since: date | None = None
    withdrawn: Annotated[bool, described("Include withdrawn entries.")] = True
    cursor: Cursor | None = None
    limit: PageSize = 20


class ListErrands(RegistryQuery[ErrandPage]):
    """The errands of your grids, finished ones too, newest first."""

    method: ClassVar[str] = "errands"
    household: Code | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20


class GetErrand(RegistryQuery[ErrandView]):
    """An errand of your grids."""

    method: ClassVar[str] = "errand"
    commitment_id: UUID


class GetHomeLedger(RegistryQuery[HomeLedger]):
    """The residents of a household that you look after."""

    method: ClassVar[str] = "home_ledger"
    household: Code


class GetGridLedger(RegistryQuery[GridLedger]):
    """The residents of the grids that you cover as grid worker, for offline use."""

    method: ClassVar[str] = "grid_ledger"


class ListServiceCards(RegistryQuery[ServiceCards]):
    """The service cards of your grids, for printing."""

    method: ClassVar[str] = "service_cards"


class GetServiceCard(RegistryQuery[ServiceCard]):
    """A service card: its doorway and the grid workers who look after it."""

    method: ClassVar[str] = "service_card"
    code: Code


class ListWatches(RegistryQuery[Watches]):
    """Your own watches, and those in your grids that need attention or whose person is away.

    Staff can ask for one household's watches, or for the watch behind a case. There is no list of all
    watches.
    """

    method: ClassVar[str] = "watches"
    household: Code | None = None
    case_id: UUID | None = None
    # The gateway has found that the caller's department has an open order for the case.
    has_order: bool = False
    # The gateway has found that the caller may read the case, and that it is open.
    is_case_open: bool | UnsetType = UNSET


class RevealWatchContacts(RegistryWritingQuery[WatchContacts]):
    """The names and phone numbers of a watch's participants, during its alarm or case. Access is logged."""

    method: ClassVar[str] = "reveal_watch_contacts"
    commitment_id: UUID
    case_id: Annotated[UUID, described("The case that the alarm has become.")] | None = None
    # As in `ListWatches`.
    has_order: bool = False
    is_case_open: bool | UnsetType = UNSET


class GetVolunteering(RegistryQuery[Volunteering]):
    """The volunteers' teams of your community, and the tasks that concern you."""

    method: ClassVar[str] = "volunteering"


class GetCertificate(RegistryQuery[Certificate]):
    """Your volunteer certificate or, for a clerk, a resident's."""

    method: ClassVar[str] = "certificate"
    person_id: UUID | None = None


class GetDirectory(RegistryQuery[Directory]):
    """Facilities, the communities' premises, and providers of household services."""

    method: ClassVar[str] = "directory"


class GetCommunityLife(RegistryQuery[CommunityLife]):
    """A community's facilities, their coverage, and its service figures for the last six months."""

    method: ClassVar[str] = "community_life"
    code: Code


class GetCareCounts(RegistryQuery[CareCounts]):
    """Your community's visits and kept commitments, from `since` up to, not including, `until`."""

    method: ClassVar[str] = "care_counts"
    code: Code
    since: date
    until: date


class GetOffices(RegistryQuery[Offices]):
    """The service centre and the grid workers of a community, a grid or a building, and how to reach them."""

    method: ClassVar[str] = "offices"
    code: Code

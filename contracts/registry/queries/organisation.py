"""Queries about reorganisations 区划调整, the organisation chart, agreements and Party work."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import Code, described
from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views import organisation as views
from contracts.registry.views.agreements import Agreements
from contracts.registry.views.party import Offers, PartyWork


class ListReorganisations(RegistryQuery[views.Reorganisations]):
    """The reorganisations that have been published."""

    method: ClassVar[str] = "reorganisations"


class GetReorganisation(RegistryQuery[views.ReorganisationView]):
    """A reorganisation that has been published."""

    method: ClassVar[str] = "reorganisation"
    reorganisation_id: UUID


class ListReorganisationFiles(RegistryQuery[views.Reorganisations]):
    """The reorganisations that you may see; for the district, drafts too."""

    method: ClassVar[str] = "reorganisation_files"


class GetReorganisationFile(RegistryQuery[views.ReorganisationFile]):
    """A reorganisation with its staff moves, its handover and the steps that you may take."""

    method: ClassVar[str] = "reorganisation_file"
    reorganisation_id: UUID


class GetPlannedEvent(RegistryQuery[views.PlannedEvent]):
    """The event that a reorganisation sends to the other services, for a preview."""

    method: ClassVar[str] = "planned_event"
    reorganisation_id: UUID


class GetReorganised(RegistryQuery[views.Reorganised]):
    """The summary of the reorganisations in force that the gateway needs for sessions."""

    method: ClassVar[str] = "reorganised"


class ListStaffOfUnits(RegistryQuery[views.StaffList]):
    """The staff of communities and departments, for planning a reorganisation."""

    method: ClassVar[str] = "staff_of_units"


class GetPlaceHistory(RegistryQuery[views.PlaceHistory]):
    """Which community and which grid were responsible for a place, day by day."""

    method: ClassVar[str] = "place_history"
    code: Code
    on: Annotated[date, described("Only the period in which this day lies.")] | None = None


class GetChart(RegistryQuery[views.Chart]):
    """The communities with their committees, service centres and Party branches."""

    method: ClassVar[str] = "chart"


class ListAgreements(RegistryQuery[Agreements]):
    """The agreements that a community has signed."""

    method: ClassVar[str] = "agreements"
    code: Code


class ListOwnAgreements(RegistryQuery[Agreements]):
    """The agreements of your community, with drafts and contacts."""

    method: ClassVar[str] = "own_agreements"


class ListOwnOffers(RegistryQuery[Offers]):
    """Your offers as a Party member."""

    method: ClassVar[str] = "own_offers"


class GetPartyWork(RegistryQuery[PartyWork]):
    """For a Party secretary: branches, groups, and the offers of members."""

    method: ClassVar[str] = "party_work"

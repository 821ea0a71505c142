"""Query handlers for the organisation chart 一委一居一中心 and the staff of each unit."""

from collections import Counter
from collections.abc import Sequence
from datetime import date
from uuid import UUID

from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden
from contracts.registry.events import Tier
from contracts.registry.queries.organisation import GetChart, ListStaffOfUnits
from contracts.registry.remits import RemitKind
from contracts.registry.views.community import CommunityFigure, PremisesUse
from contracts.registry.views.organisation import (
    Chart,
    ChartUnit,
    ElectedBody,
    MemberOfStaff,
    ReorganisationState,
    StaffList,
)
from contracts.vocabulary import Name, Role
from services.registry.accounts import staff_reads
from services.registry.accounts.account import Account, find_unit
from services.registry.care.community.listing import is_in_use
from services.registry.care.party import repository as party
from services.registry.committees.reads import Incumbents, list_supervisory_committees
from services.registry.committees.repository import list_committees
from services.registry.places.organisation.place import UNITS, Place
from services.registry.places.organisation.repository import list_all_departments
from services.registry.reorganisation import repository as reorganisations
from services.registry.reorganisation.lifecycle import WAITING
from services.registry.reorganisation.tree import find_community, group_grids

# With fewer buildings, the figure would reveal where members live.
_MIN_BUILDINGS = 5


class _District:
    """The data from which the chart is built."""

    def __init__(self, connection: Connection) -> None:
        self.today = today = to_local_day(cell_now(connection))
        self._all = reorganisations.load_district(connection)
        self.tree = {code: each for code, each in self._all.places.items() if each.exists_on(today)}
        self._grids = group_grids(self.tree)
        self._buildings = Counter(
            find_community(self.tree, code) for code, each in self.tree.items() if each.tier is Tier.BUILDING
        )
        self._staff = [each.as_of(today) for each in self._all.staff.values()]
        self._secretaries = _list_secretaries(connection, self._staff, today)
        self._branches = party.list_units(connection, Tier.GRID)
        self._groups = party.list_units(connection, Tier.BUILDING)
        self._reorganisations = reorganisations.load_all(connection)
        committees = list_committees(connection)
        incumbents = Incumbents(connection, committees)
        self._officers = {each.community: incumbents.list_officers(each) for each in committees}
        self._supervisors = list_supervisory_committees(connection, committees)

    def build_unit_view(self, place: Place) -> ChartUnit:
        """Return the chart entry of a community or a street office."""
        code = place.code
        staff = [each for each in self._staff if each.community == code]
        roles = Counter(role for each in staff for role in each.roles)
        listed = (each for each in self._all.listings.values() if is_in_use(each, self.today))
        rooms = [each.premises for each in listed if each.community == code and each.premises]
        return ChartUnit(
            code=code,
            name=place.name,
            street_office=place.tier is Tier.STREET,
            secretary=next(
                (each.display_name for each in staff if each.account_id in self._secretaries), None
            ),
            grids=len(self._grids[code]),
            committee_members=roles[Role.COMMITTEE],
            centre_staff=roles[Role.CLERK],
            grid_workers=roles[Role.GRID_WORKER],
            centre_hundredths_m2=sum(
                each.area_hundredths_m2 for each in rooms if each.use is PremisesUse.CENTRE
            ),
            has_representatives=self._has_representatives(code),
            closing=self._list_units_handing_over_to(code),
            ends_on=self._find_planned_end_date(code),
            branches=tuple(self._branches[code]),
            coverage=self._compute_party_coverage(code),
            officers=self._officers.get(code, ()),
            supervisors=self._supervisors.get(code),
        )

    def _compute_party_coverage(self, code: str) -> tuple[CommunityFigure, ...]:
        """Return a community's shares of grids with a Party branch and of buildings with a Party group."""
        branched, grouped = (
            sum(len(each.places) for each in units[code]) for units in (self._branches, self._groups)
        )
        buildings = self._buildings[code]
        grids = CommunityFigure(
            name="grids_with_branch", numerator=branched, denominator=len(self._grids[code])
        )
        groups = CommunityFigure(name="buildings_with_group", numerator=grouped, denominator=buildings)
        return (grids, groups) if buildings >= _MIN_BUILDINGS else (grids,)

    def _has_representatives(self, code: str) -> bool:
        founding = (each for each in self._reorganisations if each.done and code in each.done.event.founded)
        latest = next(founding, None)
        return latest is None or code not in latest.list_communities_without(ElectedBody.REPRESENTATIVES)

    def _list_units_handing_over_to(self, code: str) -> tuple[Name, ...]:
        handing = (each for each in self._reorganisations if each.state is ReorganisationState.IN_FORCE)
        ended = {item.place for each in handing for item in each.handover if item.heir == code}
        return tuple(self._all.places[each].name for each in sorted(ended))

    def _find_planned_end_date(self, code: str) -> date | None:
        waiting = (each for each in self._reorganisations if each.state in WAITING)
        ending = (each for each in waiting if any(ended.place == code for ended in each.plan.ended))
        return next((each.compute_effective_day(self.today) for each in ending), None)


def get_chart(database: Database, _query: GetChart) -> Chart:
    """Return today's chart: the directly governed communities, then each street before its communities."""
    with database.snapshot() as connection:
        district = _District(connection)
    places = [each for _, each in sorted(district.tree.items())]
    streets = {each.code for each in places if each.tier is Tier.STREET}
    units = sorted(
        (each for each in places if each.tier in UNITS),
        key=lambda each: (min(streets & {each.code, each.parent}, default=""), each.code not in streets),
    )
    return Chart(
        district=next((each.name for each in places if each.tier is Tier.DISTRICT), Name(zh="", en="")),
        items=tuple(district.build_unit_view(each) for each in units),
    )


def list_unit_staff(database: Database, principal: Principal, _query: ListStaffOfUnits) -> StaffList:
    """Return the staff of communities and departments. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER):
        raise Forbidden
    with database.reading() as connection:
        today = to_local_day(cell_now(connection))
        staff = [
            each.as_of(today) for each in staff_reads.list_open_accounts(connection) if find_unit(each, today)
        ]
        secretaries = _list_secretaries(connection, staff, today)
        remits = {each.code: each.remit for each in list_all_departments(connection)}
    streets = {code: each.places for code, each in remits.items() if each and each.kind is RemitKind.STREET}
    return StaffList(
        items=tuple(
            MemberOfStaff(
                account_id=each.account_id,
                name=each.display_name,
                community=each.community,
                grid=each.grid,
                department=each.department,
                office_of=streets.get(each.department or "", ()),
                secretary=each.account_id in secretaries,
            )
            for each in sorted(staff, key=lambda each: each.display_name)
        )
    )


def _list_secretaries(connection: Connection, staff: Sequence[Account], today: date) -> set[UUID]:
    """Return the ids of the Party secretaries who still work for the unit that they were appointed to."""
    named = party.list_secretaries(connection)
    return {each.account_id for each in staff if named.get(find_unit(each, today) or "") == each.account_id}


QUERIES = (answer_anyone(GetChart, get_chart), answer(ListStaffOfUnits, list_unit_staff))

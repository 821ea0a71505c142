"""Computes everything that a plan changes in registry, and the event for the other services. Pure."""

from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import date
from typing import NamedTuple
from uuid import UUID

from msgspec.structs import replace

from contracts.registry.events import FundShare, GridChange, ReorganisationInForce, Succession, Tier
from contracts.registry.views.community import PremisesUse
from contracts.registry.views.organisation import (
    Effects,
    PlaceMove,
    PremisesChange,
    ReorganisationPlan,
    StaffChange,
    UnitChange,
    UnitSize,
)
from services.registry.accounts.account import Account, find_unit
from services.registry.care.community.listing import StoredListing, is_in_use
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import UNITS, Place
from services.registry.places.organisation.street_offices import list_district_wide
from services.registry.reorganisation.errors import InvalidPlan
from services.registry.reorganisation.offices import Offices
from services.registry.reorganisation.staff import check_moves, reassign
from services.registry.reorganisation.tree import TreeChange, find_community, group_grids


class District(NamedTuple):
    """The state that a plan is applied to: places down to buildings, staff and directory entries.

    `households` is the number of households in each building. `planned` lists the changes to places that are
    scheduled for later days.
    """

    places: Mapping[str, Place]
    households: Mapping[str, int]
    staff: Mapping[UUID, Account]
    listings: Mapping[UUID, StoredListing]
    departments: Mapping[str, Department]
    planned: tuple[Place, ...] = ()
    categories: tuple[Category, ...] = ()


class Outcome:
    """The district after a plan; `elected` maps each new committee member to their community.

    Staff who have left and premises that were given up since the plan was made are ignored.

    Raises: InvalidPlan.
    """

    def __init__(
        self, district: District, plan: ReorganisationPlan, on: date, elected: Mapping[UUID, str]
    ) -> None:
        self.district, self.plan = district, plan
        self.tree = tree = TreeChange(district.places, plan, on)
        tree.check_planned(district.planned)
        district_wide = list_district_wide(district.categories, district.departments.values(), on)
        self.offices = offices = Offices(district.departments, tree, district_wide)
        moves = {each.account_id: each for each in plan.staff}
        self.staff = {
            key: reassign(each, tree, offices, move=moves.get(key), elected_in=elected.get(key))
            for key, each in district.staff.items()
        }
        self.listings = {key: self._reassign_listing(each) for key, each in district.listings.items()}
        takers = [each.community for each in plan.staff] + [each.community for each in plan.premises]
        for code in (*takers, *elected.values()):
            if code is not None and not (code in tree.after and tree.is_unit(code)):
                raise InvalidPlan(code, "no_such_place")
        for move in plan.staff:
            if move.department is not None and move.department not in offices.working:
                raise InvalidPlan(move.department, "no_such_place")

    def check_names(self) -> None:
        """Validate the staff and the premises that a new plan refers to. Raises: InvalidPlan."""
        check_moves(self.plan.staff, self.district.staff, self.tree, self.offices)
        units = set(self.tree.list_changed_units())
        times = Counter(each.listing_id for each in self.plan.premises)
        for move in self.plan.premises:
            rooms = self.district.listings.get(move.listing_id)
            if rooms is None or rooms.premises is None or not units & {rooms.community, move.community}:
                raise InvalidPlan(move.listing_id, "not_concerned")
            if times[move.listing_id] > 1:
                raise InvalidPlan(rooms.name, "named_twice")

    def list_new_communities(self) -> list[str]:
        """Return the codes of the new communities, which must hold elections."""
        founded = self.tree.list_founded()
        return [each.code for each in founded if each.tier is Tier.COMMUNITY]

    def list_new_secretaries(self) -> dict[str, UUID]:
        """Return the new Party secretary of each community that gets one."""
        named = (each for each in self.plan.staff if each.secretary and each.account_id in self.staff)
        return {
            each.community: each.account_id
            for each in named
            if each.community and find_unit(self.staff[each.account_id], self.tree.on) == each.community
        }

    def list_staff_changes(self) -> tuple[StaffChange, ...]:
        """Return the staff who change unit, become secretary, or get a role or a grid."""
        on, secretaries = self.tree.on, self.list_new_secretaries().values()
        changes = (
            StaffChange(
                account_id=key,
                name=each.display_name,
                grid=new.grid,
                before=find_unit(old, on) or "",
                after=find_unit(new, on) or "",
                secretary=key in secretaries,
                new_roles=tuple(role for role in new.roles if role not in old.roles),
                new_grids=tuple(
                    self.tree.after[grid].name
                    for grid in (new.grid, *new.further_grids)
                    if grid and grid in self.tree.after and grid not in (old.grid, *old.further_grids)
                ),
            )
            for key, each in self.staff.items()
            for old, new in [(self.district.staff[key].as_of(on), each.as_of(on))]
        )
        moving = (
            each
            for each in changes
            if each.before != each.after or each.secretary or each.new_roles or each.new_grids
        )
        return tuple(
            sorted(moving, key=lambda each: (each.after, not each.secretary, each.grid or "", each.name))
        )

    def summarise_effects(self) -> Effects:
        """Return the public summary of the plan's effects."""
        staff = self.list_staff_changes()
        premises = tuple(self._iter_premises_changes())
        named = {self.offices.get_place(code) or "" for each in staff for code in (each.before, each.after)}
        named |= {code for each in premises for code in (each.before, each.after)}
        units = sorted({*self.tree.list_changed_units(), *filter(self.tree.is_unit, named)})
        departments = self.district.departments.keys() - self.offices.streets.keys()
        return Effects(
            units=tuple(self._build_unit_change(code) for code in units),
            places=tuple(self._iter_place_moves()),
            premises=premises,
            staff_to_district=sum(
                (each.after in departments) - (each.before in departments) for each in staff
            ),
        )

    def to_event(
        self, reorganisation_id: UUID, *, undoes: UUID | None, unrepresented: list[str]
    ) -> ReorganisationInForce:
        """Return the event for the other services."""
        tree = self.tree
        return ReorganisationInForce(
            reorganisation_id=reorganisation_id,
            on=tree.on,
            founded=tuple(each.code for each in tree.list_founded() if each.tier in UNITS),
            ended=tuple(
                Succession(community=code, heir=heir)
                for code, heir in tree.heirs.items()
                if tree.is_unit(code)
            ),
            grids=tuple(self._iter_grid_changes()),
            shares=tuple(self._iter_fund_shares()),
            without_representatives=tuple(unrepresented),
            undoes=undoes,
        )

    def _reassign_listing(self, listed: StoredListing) -> StoredListing:
        """Return a directory entry in the community that the plan names, or else in its community's heir."""
        move = next((each for each in self.plan.premises if each.listing_id == listed.listing_id), None)
        if move is None or listed.premises is None:
            return replace(listed, community=self.tree.get_heir(listed.community))
        rooms = replace(listed.premises, use=move.use or listed.premises.use)
        return replace(listed, community=move.community, premises=rooms)

    def _iter_premises_changes(self) -> Iterator[PremisesChange]:
        for key, after in self.listings.items():
            before = self.district.listings[key]
            if before != after and before.premises is not None and after.premises is not None:
                yield PremisesChange(
                    listing_id=key,
                    name=after.name,
                    area_hundredths_m2=after.premises.area_hundredths_m2,
                    before=before.community,
                    after=after.community,
                    use_before=before.premises.use,
                    use_after=after.premises.use,
                )

    def _iter_place_moves(self) -> Iterator[PlaceMove]:
        for code, each in sorted(self.tree.changed.items()):
            before, after = (tree[code].parent if code in tree else None for tree in self.tree.both)
            if each.tier not in UNITS or (before and after and before != after):
                yield PlaceMove(code=code, name=each.name, before=before, after=after)

    def _build_unit_change(self, code: str) -> UnitChange:
        tree, district = self.tree, self.district
        place = tree.changed.get(code) or tree.after[code]
        return UnitChange(
            code=code,
            name=place.name,
            street_office=place.tier is Tier.STREET,
            before=self._measure_unit(code, tree.before, district.staff, district.listings),
            after=self._measure_unit(code, tree.after, self.staff, self.listings),
            successors=place.successors,
        )

    def _measure_unit(
        self,
        code: str,
        tree: Mapping[str, Place],
        staff: Mapping[UUID, Account],
        listings: Mapping[UUID, StoredListing],
    ) -> UnitSize | None:
        """Count a unit's grids, households, staff and floor area in a tree; None if it is not in the tree."""
        if code not in tree:
            return None
        on, homes = self.tree.on, self.district.households
        own = (each for each in listings.values() if each.community == code and is_in_use(each, on))
        rooms = [each.premises for each in own if each.premises is not None]
        return UnitSize(
            grids=len(group_grids(tree)[code]),
            households=sum(
                many for each, many in homes.items() if each in tree and find_community(tree, each) == code
            ),
            staff=sum(self.offices.get_place(find_unit(each, on)) == code for each in staff.values()),
            area_hundredths_m2=sum(each.area_hundredths_m2 for each in rooms),
            activity_hundredths_m2=sum(
                each.area_hundredths_m2 for each in rooms if each.use is PremisesUse.ACTIVITY
            ),
        )

    def _iter_grid_changes(self) -> Iterator[GridChange]:
        """Yield each grid that is new, ends or moves, with its community before and after."""
        tree = self.tree
        for code, each in sorted(tree.changed.items()):
            if each.tier is Tier.GRID:
                successor = tree.get_heir(code)
                was = code if code in tree.before else tree.find_predecessor(code)
                after = find_community(tree.after, successor)
                before = after if was is None else find_community(tree.before, was)
                if before != after or successor != code or was != code:
                    yield GridChange(
                        grid=code, successor=successor, community_before=before, community_after=after
                    )

    def _iter_fund_shares(self) -> Iterator[FundShare]:
        """Yield the shares into which each affected unit's budget is split.

        The money follows the unit's grids or, in a pooled plan, is divided among all affected units.
        """
        tree = self.tree
        had = group_grids(self.tree.before)
        has = group_grids(self.tree.after)
        concerned = [
            code for code in tree.list_changed_units() if had[code] != has[code] or code in tree.heirs
        ]
        pool = Counter({code: len(has[code]) for code in concerned if has[code]})
        for giver in (code for code in concerned if code in tree.before):
            by_grids = Counter(find_community(tree.after, tree.get_heir(grid)) for grid in had[giver])
            parts = (self.plan.pooled and pool) or by_grids or {tree.get_heir(giver): 1}
            if set(parts) != {giver}:
                yield from (FundShare(giver=giver, taker=each, parts=parts[each]) for each in sorted(parts))

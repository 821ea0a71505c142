"""What a reorganisation does to street offices: they begin, end and return with their streets. Pure."""

from collections.abc import Collection, Mapping

from msgspec.structs import replace

from contracts.registry.events import Tier
from contracts.registry.remits import RemitKind
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.street_offices import follow_streets
from services.registry.reorganisation.remits import redraw_remits
from services.registry.reorganisation.tree import TreeChange


class Offices:
    """The departments and street offices as they will be after a reorganisation.

    A removed office keeps its street in its remit, so that it can be restored with the street. `streets` maps
    each office to its street. `heirs` maps each removed office to the office or community that gets its
    staff.
    """

    def __init__(
        self, before: Mapping[str, Department], tree: TreeChange, district_wide: Collection[str]
    ) -> None:
        self._tree = tree
        found = {code: self._follow_street(each) for code, each in before.items()}
        found |= {each.code: each for each in redraw_remits(found.values(), tree)}
        going_on = (each for each in tree.changed.values() if not each.valid_to)
        found |= {each.code: each for each in follow_streets(going_on, tree.before, found, district_wide)}
        self.changed = [each for code, each in found.items() if each != before.get(code)]
        self.working = {code for code, each in found.items() if not each.removed}
        self.streets = {code: own[0] for code, each in found.items() if (own := self._list_streets(each))}
        of_street = {
            street: code for code in sorted(self.working) for street in self._list_streets(found[code])
        }
        self.heirs = {
            code: of_street.get(heir, heir)
            for code, street in self.streets.items()
            if code not in self.working and (heir := tree.heirs.get(street))
        }

    def get_place(self, unit: str | None) -> str | None:
        """Return the code of a street office's street; any other code is returned unchanged."""
        return self.streets.get(unit or "", unit)

    def list_changed_units(self) -> set[str]:
        """Return the communities and streets that change, with the offices of those streets."""
        units = set(self._tree.list_changed_units())
        return units | {office for office, street in self.streets.items() if street in units}

    def _list_streets(self, department: Department) -> tuple[str, ...]:
        """Return a street office's streets, including any that end; empty for other departments."""
        if department.remit is None or department.remit.kind is not RemitKind.STREET:
            return ()
        places = (
            self._tree.after.get(each) or self._tree.before.get(each) for each in department.remit.places
        )
        return tuple(each.code for each in places if each and each.tier is Tier.STREET)

    def _follow_street(self, office: Department) -> Department:
        """Return a department as it will be once the plan has ended or restored its streets.

        An office whose streets have all ended is removed. If some are left or come back, it works on without
        the ended ones.
        """
        own = self._list_streets(office)
        is_unaffected = all(code in self._tree.before and code in self._tree.after for code in own)
        if office.remit is None or is_unaffected:
            return office
        if not any(code in self._tree.after for code in own):
            return replace(office, removed=True, remit=replace(office.remit, places=own))
        rest = tuple(code for code in office.remit.places if code not in own or code in self._tree.after)
        return replace(office, removed=False, remit=replace(office.remit, places=rest))

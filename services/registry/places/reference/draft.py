"""A set of changes to reference data with one effective date, validated and stored together."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import SYSTEM
from chassis.refusal import Invalid
from chassis.yielding import iter_yielding
from contracts.registry.events import Tier
from contracts.registry.views.reference import ReferenceChange, ReferenceKind
from services.registry.hooks import COUNT_OFFICERS
from services.registry.places.calendar.repository import WorkingHoursStore
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.numbers import check_numbers
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.purposes import check_purposes
from services.registry.places.organisation.street_offices import follow_streets, list_district_wide
from services.registry.places.organisation.version import (
    ALWAYS,
    KINDS,
    Definition,
    Version,
    check_versions,
    find_in_force,
    group_by_code,
)
from services.registry.places.organisation.version_repository import Versions, load_current_definitions
from services.registry.places.reference import change as changing
from services.registry.places.reference.category_change import add_consequences, iter_trimmed_remits
from services.registry.places.reference.errors import InvalidReference
from services.registry.places.reference.progress import Progress, iter_without_progress
from services.registry.places.reference.publishing import publish_versions
from services.wording import is_printable_line

_MAX_NAME_LENGTH = 120


class Draft:
    """Validates and stores changes that take effect on the day `on`."""

    def __init__(self, uow: UnitOfWork, on: date, progress: Progress = iter_without_progress) -> None:
        self._progress = progress
        self._uow = uow
        self._on = on
        self._today = to_local_day(uow.now)
        self._present = load_current_definitions(uow)
        self._hours = uow.store(WorkingHoursStore).load_all()
        self._versions = {each.key: each for each in uow.store(Versions).load_all()}
        self._histories = {
            (each[0].kind, each[0].code): each for each in group_by_code(self._versions.values())
        }

    def find_previous(self, kind: ReferenceKind, code: str) -> Any:
        """Return the definition in force on the effective date before these changes; None for a new code."""
        begun = [each for each in self._list_versions(kind, code) if each.since <= self._on]
        return begun[-1].definition if begun else self._find_current_definition(kind, code)

    def list_definitions[D: Definition](self, type_: type[D]) -> dict[str, D]:
        """Return the definitions of one type on the effective date, with those that begin later."""
        present = {
            code: each for held in self._present for code, each in held.items() if isinstance(each, type_)
        }
        planned = find_in_force(date.max, present, type_, self._versions.values())
        return planned | find_in_force(self._on, present, type_, self._versions.values())

    def change(self, definition: Definition, *consequences: Definition) -> ReferenceChange:
        """Store one definition as `save` does, and return its change.

        If the definition is unchanged, the result lists no fields.
        """
        saved = self.save([definition, *consequences])
        if saved:
            return saved[0]
        number = self._uow.store(Versions).get_last_number()
        unchanged = msgspec.structs.replace(self._build_version(definition, self._on), number=number)
        return unchanged.to_view(definition)

    def save(self, definitions: Iterable[Definition]) -> list[ReferenceChange]:
        """Store the definitions that differ, and publish those that take effect today or earlier.

        Raises: Invalid, InvalidReference.
        """
        named = list(definitions)
        new = self._add_consequences(list(self._iter_new_versions(named)), {each.code for each in named})
        self._check_renamed([each.definition for each in new if isinstance(each.definition, Place)])
        self._check_numbers([each.definition for each in new])
        return self._validate_and_store([*new, *self._iter_office_changes(new)])

    def list_district_wide(self) -> set[str]:
        """Return the departments that must serve the whole district: they lead a category or supervise."""
        categories, departments = self.list_definitions(Category), self.list_definitions(Department)
        return list_district_wide(categories.values(), departments.values(), self._on)

    def save_district(self, district: Place) -> None:
        """Store the district's place. This is the only way to change a place's code.

        Raises: InvalidReference.
        """
        old = self.find_previous(ReferenceKind.PLACE, district.code)
        new = changing.make_next_version(district, old, on=self._on)
        if new != old:
            self._validate_and_store([self._build_version(new, self._on)])

    def save_reorganised(self, places: Iterable[Place]) -> None:
        """Store the places changed by a reorganisation. This is the only way to move a grid.

        Raises: InvalidReference.
        """
        self._validate_and_store([self._build_version(each, self._on) for each in places])

    def save_department(self, department: Department) -> None:
        """Store a department that is added, removed or given a queue; `save` refuses such changes.

        Raises: InvalidReference.
        """
        self.save_departments([department])

    def save_departments(self, departments: Iterable[Department]) -> list[ReferenceChange]:
        """Store the departments that differ, as `save_department` does. Raises: InvalidReference."""
        new = [
            each for each in departments if each != self.find_previous(ReferenceKind.DEPARTMENT, each.code)
        ]
        self._check_numbers(new)
        return self._validate_and_store([self._build_version(each, self._on) for each in new]) if new else []

    def _add_consequences(self, new: list[Version], named: set[str]) -> list[Version]:
        """Return the versions with those of the categories and remits that must change with them."""
        changed = {each.code: each.definition for each in new if isinstance(each.definition, Category)}
        if not changed:
            return new
        known = find_in_force(self._on, self._present.categories, Category, self._versions.values())
        found = add_consequences(changed, known, named=named, on=self._on)
        versions = {each.key: each for each in new}
        following = (each for code, each in found.items() if each != changed.get(code))
        versions |= {each.key: each for each in self._iter_new_versions(following)}
        departments = find_in_force(
            self._on, self._present.departments, Department, [*self._versions.values(), *new]
        )
        for each in iter_trimmed_remits(departments.values(), changed, known):
            version = self._build_version(each, self._on)
            versions[version.key] = version
        return list(versions.values())

    def _iter_office_changes(self, new: list[Version]) -> Iterator[Version]:
        """Yield a version of each street office that the streets in `new` create, rename or remove.

        Raises: InvalidReference if an office that still has staff would be removed.
        """
        places = (each.definition for each in new if isinstance(each.definition, Place))
        streets = [each for each in places if each.tier is Tier.STREET]
        if not streets:
            return
        known_places = self.list_definitions(Place)
        departments = self.list_definitions(Department)
        for office in follow_streets(streets, known_places, departments, self.list_district_wide()):
            counts = (count(office.code, self._uow) for count in COUNT_OFFICERS.collect())
            if office.removed and (staff := sum(counts)):
                error = ReferenceDataError(office.name_zh, "department_has_staff", count=staff)
                raise InvalidReference.from_error(error)
            yield self._build_version(office, max(self._on, self._today))

    def _validate_and_store(self, new: list[Version]) -> list[ReferenceChange]:
        """Check the new versions against all others, store them, and publish those that are in force."""
        befores = {each.key: self._find_previous_definition(each) for each in new}
        first = [each for version in new for each in self._iter_baseline_version(version)]
        later = [each for version in new for each in self._rebase_later_versions(version)]
        stored = {each.key: each for each in (*first, *later, *new)}
        try:
            check_versions(self._present, (self._versions | stored).values(), since=self._today)
            if any(each.kind is ReferenceKind.CATEGORY for each in new):
                self._check_purposes(stored.values())
        except ReferenceDataError as error:
            raise InvalidReference.from_error(error) from error
        # Before they are stored: one of them may replace the change with the last number.
        last = self._uow.store(Versions).get_last_number()
        for key, each in stored.items():
            self._uow.store(Versions).put(key, each)
        due = [each for each in new if each.since <= self._today]
        published = publish_versions(due, self._uow, last=last, progress=self._progress)
        return [published.get(each.key, each).to_view(befores[each.key]) for each in new]

    def _check_purposes(self, stored: Iterable[Version]) -> None:
        """Check the purposes on each day on which a category changes. Raises: ReferenceDataError."""
        present = self._present.categories
        old = list(self._versions.values())
        new = list((self._versions | {each.key: each for each in stored}).values())
        planned = [each for each in new if isinstance(each.definition, Category)]
        categories: list[Any] = [*present.values(), *(each.definition for each in planned)]
        days = {each.since for each in planned}
        days |= {day for each in categories for day in (each.valid_from, each.valid_to) if day is not None}
        for day in sorted({max(each, self._today) for each in days}):
            before, after = (find_in_force(day, present, Category, each) for each in (old, new))
            check_purposes(before, after, day)

    def _iter_new_versions(self, definitions: Iterable[Definition]) -> Iterator[Version]:
        """Yield a validated version for each changed definition, and for each building of a closed grid."""
        for each in iter_yielding(definitions):
            old = self.find_previous(KINDS[type(each)], each.code)
            new = changing.make_next_version(each, old, on=self._on)
            if new != old:
                self._check_names(new)
                self._check_day(new, old)
                self._check_department(new, old)
                yield self._build_version(new, self._on)
                if isinstance(new, Place) and new.valid_to is not None and new.tier is Tier.GRID:
                    yield from self._move_buildings(new, new.valid_to)

    def _move_buildings(self, closed: Place, on: date) -> Iterator[Version]:
        places = find_in_force(on, self._present.places, Place, self._versions.values())
        for building in changing.move_buildings(places.values(), closed):
            yield self._build_version(building, on)

    def _check_names(self, new: Definition) -> None:
        """Check that the names are printable and of valid length. Raises: InvalidReference."""
        names = [getattr(new, name, "-") for name in ("name_zh", "name_en")]
        if not all(is_printable_line(each, _MAX_NAME_LENGTH) for each in names):
            raise InvalidReference.from_error(
                ReferenceDataError(new.code, "unfit_name", longest=_MAX_NAME_LENGTH)
            )

    def _check_renamed(self, changed: list[Place]) -> None:
        """Check that no renamed or moved place has the name of another place with the same parent.

        Raises: InvalidReference.
        """
        renamed = []
        for place in changed:
            old = self.find_previous(ReferenceKind.PLACE, place.code)
            if old is None:
                continue
            has_moved = place.tier is Tier.COMMUNITY and old.parent != place.parent
            if has_moved or old.name_zh != place.name_zh:
                renamed.append(place)
        if not renamed:
            return
        places = self.list_definitions(Place) | {each.code: each for each in changed}
        names = Counter((each.parent, each.name_zh) for each in places.values() if each.exists_on(self._on))
        for each in renamed:
            if names[each.parent, each.name_zh] > 1:
                raise InvalidReference.from_error(ReferenceDataError(each.name_zh, "name_taken"))

    def _check_numbers(self, changed: Iterable[Definition]) -> None:
        """Check that no two departments, or places of one tier, share a number. Raises: InvalidReference."""
        new = {each.code: each for each in changed if isinstance(each, Department | Place)}
        if not any(each.number for each in new.values()):
            return
        known: dict[str, Department | Place] = {
            **self.list_definitions(Department),
            **self.list_definitions(Place),
        }
        groups = defaultdict[Tier | None, list[Department | Place]](list)
        for each in (known | new).values():
            if isinstance(each, Department):
                groups[None].append(each)
            elif each.valid_to is None or self._on < each.valid_to:
                groups[each.tier].append(each)
        try:
            for group in groups.values():
                check_numbers(
                    (each for each in group if each.code in new),
                    (each for each in group if each.code not in new),
                )
        except ReferenceDataError as error:
            raise InvalidReference.from_error(error) from error

    def _check_department(self, new: Definition, old: Definition | None) -> None:
        """Check that no category is given to a removed or a local department. Raises: InvalidReference."""
        if not isinstance(new, Category) or (new.valid_to is not None and new.valid_to <= self._on):
            return
        is_as_before = isinstance(old, Category) and (old.department, old.valid_to) == (
            new.department,
            new.valid_to,
        )
        named = self._present.departments.get(new.department or "")
        if named is not None and named.removed and not is_as_before:
            raise InvalidReference.from_error(ReferenceDataError(new.code, "names_removed_department"))
        if named is not None and named.is_local:
            raise InvalidReference.from_error(ReferenceDataError(new.code, "names_local_department"))

    def _check_day(self, new: Definition, old: Definition | None) -> None:
        """Check that a change does not alter the past. Raises: Invalid, InvalidReference."""
        if old is None:
            if KINDS[type(new)] is ReferenceKind.DEPARTMENT:
                raise InvalidReference.from_error(ReferenceDataError(new.code, "new_department"))
            if isinstance(new, Place) and new.tier is Tier.DISTRICT and self._has_district():
                raise InvalidReference.from_error(ReferenceDataError(new.code, "second_district"))
            return
        if self._on < self._today:
            raise Invalid("what exists can only change from today on", field="on")
        end = getattr(new, "valid_to", None)
        if end is not None and end != getattr(old, "valid_to", None) and end < self._on:
            raise InvalidReference.from_error(
                ReferenceDataError(new.code, "ends_in_the_past", day=str(self._on))
            )

    def _has_district(self) -> bool:
        return any(each.tier is Tier.DISTRICT for each in self._present.places.values())

    def _build_version(self, definition: Definition, since: date) -> Version:
        by = self._uow.principal.subject
        kind = KINDS[type(definition)]
        return Version(kind=kind, code=definition.code, since=since, definition=definition, by=by)

    def _iter_baseline_version(self, new: Version) -> Iterator[Version]:
        """Yield a baseline version before a code's first change, so that earlier days keep the old value."""
        held = self._find_current_definition(new.kind, new.code)
        if held is not None and not self._list_versions(new.kind, new.code):
            yield msgspec.structs.replace(new, since=ALWAYS, definition=held, by=SYSTEM, number=0)

    def _rebase_later_versions(self, new: Version) -> Iterator[Version]:
        """Yield the versions scheduled for later days, rebased so that they do not undo this change."""
        old = self._find_previous_definition(new)
        latest = new.definition
        for each in self._list_versions(new.kind, new.code):
            if each.since > new.since:
                definition: Any = changing.rebase(each.definition, old, latest, on=each.since)
                old, latest = each.definition, definition
                yield msgspec.structs.replace(each, definition=definition)

    def _find_previous_definition(self, new: Version) -> Any:
        begun = [each for each in self._list_versions(new.kind, new.code) if each.since <= new.since]
        return begun[-1].definition if begun else self._find_current_definition(new.kind, new.code)

    def _list_versions(self, kind: ReferenceKind, code: str) -> list[Version]:
        return self._histories.get((kind, code), [])

    def _find_current_definition(self, kind: ReferenceKind, code: str) -> Any:
        held: dict[ReferenceKind, Any] = {
            ReferenceKind.PLACE: self._present.places,
            ReferenceKind.DEPARTMENT: self._present.departments,
            ReferenceKind.CATEGORY: self._present.categories,
            ReferenceKind.WORKING_HOURS: self._hours,
        }
        return held[kind].get(code)

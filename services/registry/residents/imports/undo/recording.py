"""Keeps what an import writes, so that it can be undone."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from uuid import UUID

import sqlalchemy as sa

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.yielding import iter_yielding
from contracts.envelope import uuid7
from contracts.registry.events import Tier
from contracts.registry.views.people import ImportKind
from services.registry.residents.imports.addresses.directory import Directory
from services.registry.residents.imports.plan import Plan
from services.registry.residents.imports.undo.entry import (
    Details,
    Entry,
    ImportRecord,
    PersonWritten,
    PlacesWritten,
    VacancyWritten,
    Written,
)
from services.registry.residents.imports.undo.repository import Entries, Records, select_for
from services.registry.residents.people.person import Person, Residence
from services.registry.residents.people.phone_changes import find_unconfirmed
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.property.buildings import BuildingRecords

_BATCH_SIZE = 2000
_BUILDINGS = sa.text("""
SELECT p.code, CASE p.tier WHEN 'building' THEN p.code ELSE above.parent END
FROM place p JOIN place above ON above.code = p.parent WHERE p.code = ANY(:ids)
""")
_COMMUNITIES = sa.text("SELECT DISTINCT place_above(code, 'community') FROM place WHERE code = ANY(:ids)")
_GROUPS = sa.text("SELECT code FROM resident_group WHERE code = ANY(:ids)")


class Recorder:
    """Collects the entries of one import. Create it before anything is saved."""

    def __init__(self, plan: Plan, uow: UnitOfWork) -> None:
        self._plan, self._uow = plan, uow
        self._written: list[Written] = []
        self._buildings: dict[str, str] = {}
        self._communities: set[str] = set()
        if plan.placed.directory is not None:
            self._note_places(plan.placed.directory)

    def note_residents(self) -> None:
        """Note the persons and the empty flats, once the persons are locked and before any is saved."""
        self._note_persons()
        self._note_vacancies()

    def add(self, written: Written) -> None:
        """Note something that the plan does not show, such as the owners that a unit had."""
        self._written.append(written)

    def save(self, import_id: UUID, *, correct: bool) -> None:
        """Store the entries and the import's record, unless the import has changed nothing.

        They are written in batches, since one statement could time out.
        """
        if not self._written:
            return
        uow, report = self._uow, self._plan.report
        places = {each.place for each in self._written}
        known = select_for(uow.connection, _BUILDINGS, places - self._buildings.keys())
        building_of = self._buildings | {row[0]: row[1] for row in known}
        for done, each in enumerate(iter_yielding(self._written), start=1):
            entry = Entry(
                entry_id=uuid7(),
                import_id=import_id,
                imported_at=uow.now,
                building=building_of[each.place],
                person_id=each.person_id if isinstance(each, PersonWritten) else None,
                content=each,
            )
            uow.store(Entries).put(entry.entry_id, entry)
            if done % _BATCH_SIZE == 0:
                uow.keep()
                uow.flush()
        buildings = {building_of[each] for each in places}
        communities = self._communities | {
            row[0] for row in select_for(uow.connection, _COMMUNITIES, buildings)
        }
        record = ImportRecord(
            import_id=import_id,
            kind=ImportKind(report.kind),
            correct=correct,
            imported_by=uow.principal.subject,
            imported_at=uow.now,
            added=report.new,
            changed=len(self._plan.changes),
            communities=tuple(sorted(communities)),
            buildings=tuple(sorted(buildings)),
        )
        uow.store(Records).put(import_id, record)

    def _note_persons(self) -> None:
        rows: list[tuple[Person, Residence | None, Residence | None]] = [
            *((each.person, each.before, each.residence) for each in self._plan.changes),
            *((each.person, None, each.latest) for each in self._plan.newcomers),
        ]
        stored = {
            person.person_id: self._uow.store(PersonStore).get(person.person_id) for person, _, _ in rows
        }
        unconfirmed = find_unconfirmed(self._uow.connection, [key for key, each in stored.items() if each])
        for person, home_before, home_after in iter_yielding(rows):
            assert home_after is not None, "each row of a roster names a home"
            before = stored[person.person_id]
            written = PersonWritten(
                person_id=person.person_id,
                place=home_after.household,
                after=Details.of(person),
                before=None if before is None else Details.of(before),
                home_after=home_after,
                home_before=home_before,
                was_unconfirmed=person.person_id in unconfirmed,
            )
            self.add(written)

    def _note_vacancies(self) -> None:
        homes: Collection[str | None] = {each.household for each in self._plan.newcomers}
        if not homes and not self._plan.vacant:
            return
        records = BuildingRecords.read(self._uow.connection, "", {})
        marked: Mapping[str, date] = {flat: day for each in records for flat, day in each.vacant.items()}
        today = to_local_day(self._uow.now)
        after = {flat: None for flat in marked if flat in homes} | dict.fromkeys(self._plan.vacant, today)
        for flat, day in after.items():
            self.add(VacancyWritten(place=flat, before=marked.get(flat), after=day))

    def _note_places(self, directory: Directory) -> None:
        names = defaultdict[str, dict[str, str]](dict)
        for each in directory.added:
            building = each if each.tier == Tier.BUILDING else directory.find_ancestor(each, Tier.BUILDING)
            if building.code not in names:
                self._communities.add(directory.find_community(building))
            self._buildings[each.code] = building.code
            names[building.code][each.code] = each.name_zh
        groups = {
            row[0] for row in select_for(self._uow.connection, _GROUPS, [f"{each}-rg" for each in names])
        }
        for code, added in names.items():
            self.add(PlacesWritten(place=code, names=added, has_new_group=f"{code}-rg" not in groups))

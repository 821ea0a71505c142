"""Reads how each unit did, and the limits that it missed."""

from collections import Counter, defaultdict
from collections.abc import Mapping

import sqlalchemy as sa

from chassis.data.sql import execute_unprepared, inline
from contracts.intake.views.bulletin import (
    REST,
    AssessedUnit,
    CaseNumber,
    Overdue,
    OverdueUnit,
    Results,
    UnitGroup,
    Units,
    Weights,
)
from contracts.registry.events import Tier
from contracts.registry.remits import RemitKind
from services.intake.bulletin.case_numbers import find_private
from services.intake.bulletin.reading import Reading
from services.intake.bulletin.scores import build_units, compute_results
from services.intake.case.model.expressions import IS_OPEN
from services.intake.case.model.tables import cases
from services.intake.figures import models
from services.intake.figures.formulas import OVERDUE
from services.intake.figures.groups import get_unit
from services.intake.figures.queries import MINIMUM_VOLUME
from services.intake.figures.reads import HAS_MISSED_LIMIT, IS_IN_PERIOD, add_counters
from services.intake.reference.repository import DepartmentStore, places

_MAX_NUMBERS = 10
c, f = cases.c, models.cases.c
_COMMUNITIES = sa.select(places.c.code).where(places.c.tier == inline(Tier.COMMUNITY))
_NOTHING = compute_results({})


def read_units(
    reading: Reading, counted: Mapping[str, Mapping[str, int]], district: Results, weights: Weights | None
) -> Units:
    """Return the three tables of units. `counted` has the counters of each unit by its code."""
    groups = _load_groups(reading)
    results = {code: compute_results(counters) for code, counters in counted.items()}
    rows = [
        AssessedUnit(
            code=code, name=reading.get_name(code), group=groups.get(code, UnitGroup.VILLAGES), results=each
        )
        for code, each in results.items()
        if code != REST and each != _NOTHING
    ]
    rest = results.get(REST, _NOTHING)
    return build_units(rows, rest=rest, district=district, weights=weights, minimum_volume=MINIMUM_VOLUME)


def _load_groups(reading: Reading) -> dict[str, UnitGroup]:
    """Return the table in which each department is listed, and each community without a street.

    Such a community is listed with the street offices. Units that are missing here count as villages.
    """
    direct = set(reading.connection.scalars(_COMMUNITIES)) - reading.places.streets.keys()
    groups = dict.fromkeys(direct, UnitGroup.STREETS)
    for each in DepartmentStore.read(reading.connection, "", {}):
        is_office = each.remit is not None and each.remit.kind is RemitKind.STREET
        groups[each.code] = UnitGroup.STREETS if is_office else UnitGroup.BUREAUS
    return groups


def read_overdue(reading: Reading) -> Overdue:
    """Count the cases in which each unit missed its deadline, and list some that are still open.

    A case counts for its lead if it is late, and for every department that was overdue when it gave the case
    up. Its case number is listed only under its present lead, and never if the case is private.
    """
    # A single case's counters are 0 or 1, so this says that it has fallen due and was not answered on time.
    is_late = add_counters(("fell_due", OVERDUE), reading.now) > f.on_time
    community = reading.places.build_community(f.grid, f.community)
    query = (
        sa.select(c.case_id, c.number, f.department, f.missed_by, community.label("community"))
        .add_columns(is_late.label("is_late"), IS_OPEN.label("is_open"))
        .join_from(models.cases, cases, c.case_id == f.case_id)
        .where(IS_IN_PERIOD, sa.or_(is_late, HAS_MISSED_LIMIT))
        .order_by(f.due_at, c.number)
    )
    found = execute_unprepared(reading.connection, query, reading.period._asdict()).all()
    private = find_private(reading.connection, [row.case_id for row in found if row.is_open])
    late = Counter[str]()
    still_open = Counter[str]()
    numbers = defaultdict[str, list[CaseNumber]](list)
    for row in found:
        late_departments = set(row.missed_by)
        if row.is_late:
            late_departments.add(row.department)
        for department in late_departments:
            unit = get_unit(department, row.community)
            late[unit] += 1
            still_open[unit] += row.is_open
            if row.is_open and department == row.department and row.case_id not in private:
                numbers[unit].append(CaseNumber(case_id=row.case_id, number=row.number))
    rows = tuple(
        OverdueUnit(
            code=code,
            name=reading.get_name(code),
            late=late[code],
            finished=late[code] - still_open[code],
            open=still_open[code],
            cases=tuple(numbers[code][:_MAX_NUMBERS]),
        )
        for code in sorted(late, key=lambda code: (code == REST, -late[code], code))
    )
    finished = late.total() - still_open.total()
    return Overdue(rows=rows, late=late.total(), finished=finished, open=still_open.total())

"""The short-lived process that groups cases into recurring problems, and finds their estates."""

from collections import defaultdict
from collections.abc import Sequence
from uuid import NAMESPACE_OID, uuid5

from chassis.data.engine import Database
from chassis.jobs.child_process import run_program
from services.intake.recurring import hot_places, repository
from services.intake.recurring.estates import find_estates
from services.intake.recurring.grouping import Report, regroup
from services.intake.recurring.towns import split_by_town


def group_all(database: Database) -> None:
    """Group the present cases, and store the problems and the estates."""
    with database.snapshot() as connection:
        marker = repository.compute_marker(connection)
        rows = repository.load_reports(connection)
        earlier = repository.Problems.read(connection, "", {})
    names = find_estates([row.text for row in rows])
    reports = [
        Report(row.case_id, row.text, row.category, row.grid, row.building, row.town, name)
        for row, name in zip(rows, names, strict=True)
    ]
    found = regroup([each for each, row in zip(reports, rows, strict=True) if row.is_new], earlier)
    with database.engine.begin() as connection:
        repository.save(connection, found, earlier=earlier, of=marker)
        hot_places.save_estates(connection, _locate_estates(reports))


def _locate_estates(reports: Sequence[Report]) -> set[hot_places.CaseEstate]:
    """Return the estate of each report that names one. The same name in two towns gives two estates."""
    by_name = defaultdict(list)
    towns = [each.town for each in reports]
    for row, report in enumerate(reports):
        if report.estate:
            by_name[report.estate].append(row)
    found: set[hot_places.CaseEstate] = set()
    for name, rows in by_name.items():
        for town, in_town in split_by_town(rows, towns).items():
            code = uuid5(NAMESPACE_OID, f"{town}/{name}").hex
            found.update(hot_places.CaseEstate(reports[row].case_id, code, name, town) for row in in_town)
    return found


if __name__ == "__main__":
    run_program(group_all)

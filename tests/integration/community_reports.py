"""What the reports of a community count."""

from collections import Counter
from datetime import date, timedelta
from itertools import product
from uuid import uuid4

from msgspec.structs import asdict

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.governance.queries import GetCivicSummary
from contracts.registry.queries.rounds import GetCareCounts
from services.governance.community_report.queries import get_civic_summary
from services.registry.care.community.care_counts import get_care_counts


def reported_decisions(database: Database, code: str = "c01") -> dict[str, int]:
    """Return the counts above zero, summed over the quarters of this year and the last."""
    found, today = Counter[str](), _today(database)
    for year, quarter in product((today.year - 1, today.year), (1, 2, 3, 4)):
        if date(year, 3 * quarter - 2, 1) <= today:
            summary = get_civic_summary(
                database, _clerk(code), GetCivicSummary(code=code, year=year, quarter=quarter)
            )
            found.update(summary.counts)
            found.update(f"{each.kind} {each.state}" for each in summary.decisions)
    return dict(+found)


def reported_care(database: Database, code: str = "c02", *, days_ago: int = 0) -> dict[str, int]:
    """Return the counts above zero, for the week up to a day."""
    until = _today(database) + timedelta(days=1 - days_ago)
    query = GetCareCounts(code=code, since=until - timedelta(days=7), until=until)
    return {
        name: count for name, count in asdict(get_care_counts(database, _clerk(code), query)).items() if count
    }


def _today(database: Database) -> date:
    with database.reading() as connection:
        return to_local_day(cell_now(connection))


def _clerk(code: str) -> Principal:
    return Principal(subject=str(uuid4()), roles=frozenset({"clerk"}), scope={"community": code})

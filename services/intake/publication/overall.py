"""The overall satisfaction, in a file of its own.

It has sums only. A merged report's rating, its household and its main case are not published.
"""

from collections.abc import Iterator
from datetime import datetime

from sqlalchemy import Connection

from services.intake.figures import queries
from services.intake.figures.formulas import MERGED_COUNTERS, OVERALL, compute_ratio
from services.intake.figures.reads import Period
from services.intake.figures.tally import Scope
from services.intake.publication.lines import Line

_SCOPES = (Scope.COMMUNITY, Scope.DEPARTMENT, Scope.DISTRICT)


def read_overall_satisfaction(connection: Connection, period: Period, *, now: datetime) -> Iterator[Line]:
    """Yield the figure of each group, with what merged reports have changed in it."""
    for scope in _SCOPES:
        counted = queries.count_groups(connection, scope, period, now=now, cut_on=period.last)
        for group, counts in sorted(counted.items()):
            ratio = compute_ratio(OVERALL, counts)
            changes = {name: counts.get(name, 0) for name in MERGED_COUNTERS}
            yield {"scope": scope.value, "group": group, **changes, **ratio._asdict(), "value": ratio.value}

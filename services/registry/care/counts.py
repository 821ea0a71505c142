"""Anonymous daily counters for a community's figures."""

from datetime import date
from typing import NamedTuple

from chassis.data import direct
from chassis.data.store import Journal

_ADD = """
INSERT INTO community_count AS c (community, day, name, amount, times)
VALUES (%(community)s, %(day)s, %(name)s, %(amount)s, 1)
ON CONFLICT (community, day, name) DO UPDATE SET amount = c.amount + EXCLUDED.amount, times = c.times + 1
"""


class Count(NamedTuple):
    """One event to count; it adds `amount` to the numerator of a community's figure."""

    community: str
    day: date
    name: str
    amount: int


class Counts(Journal[Count]):
    """The daily totals of each counter."""

    def write_many(self, rows: list[Count]) -> None:
        """Add the occurrences to the daily totals."""
        for each in sorted(rows):
            direct.execute(self.connection, _ADD, each._asdict())

"""Tables of the figures: one row per case, sums by group and time, and the timeline cursor."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP, UUID

from services.intake.figures.tally import COUNTERS

metadata = sa.MetaData()

# Each case's whole tally, which later entries update, and the columns that queries filter by and add up.
cases = sa.Table(
    "figure_case",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("day", sa.Date, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    sa.Column("department", sa.Text),
    sa.Column("category", sa.Text),
    sa.Column("due_at", TIMESTAMP(timezone=True)),
    sa.Column("runs", sa.Boolean, nullable=False),
    *(sa.Column(name, sa.SmallInteger, nullable=False) for name in COUNTERS),
    sa.Column("tally", JSONB, nullable=False),
    # The departments that missed their limit and lost the case. The counters of the row leave that out.
    sa.Column("missed_by", JSONB, nullable=False),
    # A migration sets it to have the case counted again; saving the tally clears it.
    sa.Column("outdated", sa.Boolean),
)


def _define_sums_table(name: str, time: str) -> sa.Table:
    return sa.Table(
        name,
        metadata,
        sa.Column("scope", sa.Text, primary_key=True),
        sa.Column(time, sa.Date, primary_key=True),
        sa.Column("grp", sa.Text, primary_key=True),
        # Integers suffice for a day or a month, and PostgreSQL adds them three times as fast as bigints.
        *(sa.Column(name, sa.Integer, nullable=False) for name in COUNTERS),
    )


sums = _define_sums_table("figure_sum", "day")
# The same sums by month, so that a year needs about eleven monthly rows and a few daily ones.
months = _define_sums_table("figure_month", "month")

# Everything below this transaction id has been counted.
cursor = sa.Table(
    "figure_cursor",
    metadata,
    sa.Column("one", sa.Boolean, primary_key=True),
    sa.Column("below", sa.BigInteger, nullable=False),
)

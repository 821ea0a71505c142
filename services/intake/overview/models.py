"""Tables of the overview: a narrow row for each unarchived case, and the timeline cursor."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import TIMESTAMP, UUID

metadata = sa.MetaData()

# Narrow, because each overview reads all of it: the cases themselves are twenty times as wide.
current = sa.Table(
    "current_case",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    # Only while the case is with its lead department.
    sa.Column("department", sa.Text),
    sa.Column("due_at", TIMESTAMP(timezone=True)),
    sa.Column("reported_at", TIMESTAMP(timezone=True), nullable=False),
)

# Everything below this transaction id has been read.
cursor = sa.Table(
    "current_cursor",
    metadata,
    sa.Column("one", sa.Boolean, primary_key=True),
    sa.Column("below", sa.BigInteger, nullable=False),
)

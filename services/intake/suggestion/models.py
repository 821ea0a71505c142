"""Tables of the training counts for category suggestions."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB

metadata = sa.MetaData()

# One row a category, however many cases there are.
learned = sa.Table(
    "learned_category",
    metadata,
    sa.Column("category", sa.Text, primary_key=True),
    sa.Column("cases", sa.Integer, nullable=False),
    sa.Column("parts", JSONB, nullable=False),
)

# Everything below this transaction id has been learned.
cursor = sa.Table(
    "learned_cursor",
    metadata,
    sa.Column("one", sa.Boolean, primary_key=True),
    sa.Column("below", sa.BigInteger, nullable=False),
)

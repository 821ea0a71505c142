"""Weights and frozen months in PostgreSQL."""

from datetime import date, datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.table_store import TableStore
from contracts.intake.views.bulletin import Bulletin, FreezeStep, Weights

metadata = sa.MetaData()
assessment_weights = sa.Table(
    "assessment_weights",
    metadata,
    sa.Column("command_id", sa.UUID, primary_key=True),
    sa.Column("saved_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("saved_by", sa.UUID, nullable=False),
    sa.Column("weights", JSONB),
)
frozen_month = sa.Table(
    "frozen_month",
    metadata,
    sa.Column("month", sa.Date, primary_key=True),
    sa.Column("is_frozen", sa.Boolean, nullable=False),
    sa.Column("steps", JSONB, nullable=False),
    sa.Column("bulletin", JSONB, nullable=False),
)
_FROZEN = sa.text("SELECT month FROM frozen_month WHERE is_frozen ORDER BY month DESC")


class SavedWeights(msgspec.Struct, frozen=True, kw_only=True):
    """One change of the weights; the latest is in force. `weights` is None if scoring was switched off."""

    command_id: UUID
    saved_at: datetime
    saved_by: UUID
    weights: Weights | None


class FrozenMonth(msgspec.Struct, frozen=True, kw_only=True):
    """A month that is or was frozen, with the bulletin that was stored last.

    `month` is its first day. `steps` records each freezing and unfreezing. The bulletin is kept while the
    month is not frozen, so that an unfreezing can be undone.
    """

    month: date
    is_frozen: bool
    steps: tuple[FreezeStep, ...]
    bulletin: Bulletin


class WeightStore(TableStore[UUID, SavedWeights], table=assessment_weights):
    """Every change of the weights."""


class FrozenMonths(TableStore[date, FrozenMonth], table=frozen_month, upsert=True):
    """Months by their first day."""


def load_weights(connection: Connection) -> Weights | None:
    """Return the weights in force, if the district has any."""
    latest = WeightStore.read(connection, "ORDER BY saved_at DESC LIMIT 1", {})
    return latest[0].weights if latest else None


def list_frozen_months(connection: Connection) -> tuple[date, ...]:
    """Return the first days of the frozen months, latest first."""
    return tuple(connection.scalars(_FROZEN))

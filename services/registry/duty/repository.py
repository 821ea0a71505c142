"""Registry's copy of the mobile duty numbers in PostgreSQL."""

from collections.abc import Mapping

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.table_store import TableStore
from services.registry.duty.pacing import DutyMobile

metadata = sa.MetaData()

mobiles = sa.Table(
    "duty_mobile",
    metadata,
    sa.Column("unit", sa.Text, primary_key=True),
    sa.Column("phone", sa.Text, nullable=False),
    sa.Column("texts", JSONB, nullable=False, server_default="[]"),
)

_ALL = sa.text("SELECT unit, phone FROM duty_mobile")
_DELETE = sa.text("DELETE FROM duty_mobile WHERE unit = :unit")
_SAVE = sa.text(
    "INSERT INTO duty_mobile (unit, phone) VALUES (:unit, :phone) "
    "ON CONFLICT (unit) DO UPDATE SET phone = EXCLUDED.phone, texts = '[]'"
)


class DutyMobiles(TableStore[str, DutyMobile], table=mobiles, lock="UPDATE"):
    """Mobile duty numbers by unit."""


def replace_mobiles(connection: Connection, phones: Mapping[str, str]) -> None:
    """Replace the stored numbers, writing only what differs. A changed number loses its list of texts."""
    stored = {row.unit: row.phone for row in connection.execute(_ALL)}
    for unit in sorted({*stored, *phones}):
        if stored.get(unit) != phones.get(unit):
            connection.execute(
                _SAVE if unit in phones else _DELETE, {"unit": unit, "phone": phones.get(unit)}
            )

"""The ticks and the counts of the checklist in PostgreSQL."""

from datetime import date

import sqlalchemy as sa
from sqlalchemy import Connection

from contracts.registry.views.setup import SetupStep

_TICK = sa.text("INSERT INTO setup_tick (step) VALUES (:step) ON CONFLICT DO NOTHING")
_UNTICK = sa.text("DELETE FROM setup_tick WHERE step = :step")
_TICKED = sa.text("SELECT step FROM setup_tick ORDER BY step")
_ANY_RESIDENT = sa.text("SELECT EXISTS (SELECT FROM residence WHERE valid_to IS NULL)")
_INHABITANTS = sa.text(
    "SELECT count(DISTINCT household), count(*) FROM residence "
    "WHERE valid_from <= :day AND (valid_to IS NULL OR :day < valid_to)"
)


def save_tick(connection: Connection, step: SetupStep, *, ticked: bool) -> None:
    """Store whether a step of the checklist is done."""
    connection.execute(_TICK if ticked else _UNTICK, {"step": step.value})


def list_ticked_steps(connection: Connection) -> tuple[SetupStep, ...]:
    """Return the steps that are ticked off."""
    return tuple(map(SetupStep, connection.scalars(_TICKED)))


def has_residents(connection: Connection) -> bool:
    """Return whether anybody is on the register."""
    return bool(connection.scalar(_ANY_RESIDENT))


def count_inhabitants(connection: Connection, day: date) -> tuple[int, int]:
    """Return the number of households in which somebody lives on a day, and of their residents."""
    households, residents = connection.execute(_INHABITANTS, {"day": day}).one()
    return households, residents

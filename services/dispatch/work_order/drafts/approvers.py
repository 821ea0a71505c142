"""Who approves a unit's answers. Somebody who has left the unit no longer counts."""

from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Expression, has_key
from chassis.data.table_store import TableStore
from chassis.principal import Principal
from chassis.refusal import Forbidden
from services.dispatch.work_order.models import staff_unit, unit_approvers


class UnitApprovers(msgspec.Struct, frozen=True, kw_only=True):
    """The accounts that a department or community has chosen, and who set them last."""

    unit: str
    accounts: tuple[UUID, ...]
    set_at: datetime
    set_by: UUID | None


class ChosenApprovers(TableStore[str, UnitApprovers], table=unit_approvers, upsert=True):
    """The chosen approvers, by unit."""

    def list_present(self, unit: str) -> tuple[UUID, ...]:
        """Return the chosen approvers who still work in the unit."""
        return list_approvers(self.connection, unit) if self.get(unit) else ()


def select_approvers(unit: Expression | str) -> sa.Select[tuple[UUID]]:
    """Select the chosen approvers who work in a unit today."""
    chosen, staff = unit_approvers.c, staff_unit.c
    is_chosen = sa.and_(
        staff.unit == chosen.unit, has_key(chosen.accounts, sa.cast(staff.account_id, sa.Text))
    )
    query = sa.select(staff.account_id).join_from(unit_approvers, staff_unit, is_chosen)
    return query.where(chosen.unit == unit)


def list_approvers(connection: Connection, unit: str) -> tuple[UUID, ...]:
    """Return the approvers of a unit."""
    return tuple(sorted(connection.scalars(select_approvers(unit))))


def require_unit(principal: Principal) -> str:
    """Return the code of the department or community whose orders the caller handles. Raises: Forbidden."""
    unit = principal.working_community or principal.department
    if unit is None:
        raise Forbidden("only a department may do this")
    return unit

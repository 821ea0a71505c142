"""The second command of a pair, stored from before the first is sent until the second is answered."""

from datetime import timedelta
from typing import Any, Protocol, get_args
from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.dispatch.commands import ConcludeOrder
from contracts.governance.commands.tasks import LinkTaskCanvass, ReleaseTaskNames
from contracts.intake.commands.recurring import LinkProblemTopic
from contracts.registry.commands.canvasses import AnswerCanvass
from contracts.rpc import Command

SecondCommand = AnswerCanvass | ConcludeOrder | LinkProblemTopic | LinkTaskCanvass | ReleaseTaskNames
_TYPES: dict[str, type[Command[Any]]] = {each.method: each for each in get_args(SecondCommand)}
# After these refusals, the same command may still succeed.
TEMPORARY_REFUSALS = frozenset({"unavailable", "expired", "internal"})
# By then the first command's deadline has passed, so that its outcome is final.
DUE_AFTER = timedelta(seconds=15)
MAX_AGE = timedelta(days=7)
BATCH_SIZE = 100

_ADD = sa.text("INSERT INTO pending_commands (id, body) VALUES (:id, :body)")
_DELETE = sa.text("DELETE FROM pending_commands WHERE id = :id")
_CLAIM_DUE = sa.text("""
WITH claimed AS (
    UPDATE pending_commands SET tried_at = now() WHERE id IN (
        SELECT id FROM pending_commands WHERE tried_at <= now() - :due_after
        ORDER BY tried_at LIMIT :batch_size FOR UPDATE SKIP LOCKED
    ) RETURNING created_at, body
)
SELECT body FROM claimed ORDER BY created_at
""")
_DELETE_EXPIRED = sa.text("DELETE FROM pending_commands WHERE created_at < now() - :max_age")


class PendingCommand(msgspec.Struct, frozen=True, kw_only=True):
    """A command to send in the name of `principal`, if the command `first_id` has been carried out.

    `receipt_field` names the field, if any, that takes the receipt of the first command.
    """

    id: UUID
    first_service: str
    first_id: UUID
    method: str
    fields: dict[str, Any]
    receipt_field: str | None
    principal: Principal
    correlation_id: str

    def build(self, first_receipt: object) -> Command[Any]:
        """Return the command to send."""
        filled = {} if self.receipt_field is None else {self.receipt_field: first_receipt}
        fields = msgspec.json.encode(self.fields | filled)
        command: Command[Any] = msgspec.json.decode(fields, type=_TYPES[self.method])
        return command


class PendingCommands(Protocol):
    """The repository of pending commands, as requests use it."""

    def add(self, pending: PendingCommand) -> None:
        """Store a pending command."""

    def delete(self, pending_id: UUID) -> None:
        """Delete a pending command."""


class SqlPendingCommands:
    """Pending commands in PostgreSQL."""

    def __init__(self, database: Database, *, due_after: timedelta = DUE_AFTER) -> None:
        self._database = database
        self._due_after = due_after

    def add(self, pending: PendingCommand) -> None:
        """Store a pending command."""
        with self._database.autocommitting() as connection:
            connection.execute(_ADD, {"id": pending.id, "body": msgspec.json.encode(pending)})

    def delete(self, pending_id: UUID) -> None:
        """Delete a pending command."""
        with self._database.autocommitting() as connection:
            connection.execute(_DELETE, {"id": pending_id})

    def claim_due(self) -> list[PendingCommand]:
        """Return the commands that requests did not finish, oldest first, and postpone their next try."""
        params = {"due_after": self._due_after, "batch_size": BATCH_SIZE}
        with self._database.autocommitting() as connection:
            bodies = connection.scalars(_CLAIM_DUE, params).all()
        return [msgspec.json.decode(body, type=PendingCommand) for body in bodies]

    def delete_expired(self) -> int:
        """Delete the commands that no service has answered for `MAX_AGE`, and return their number."""
        with self._database.autocommitting() as connection:
            return connection.execute(_DELETE_EXPIRED, {"max_age": MAX_AGE}).rowcount

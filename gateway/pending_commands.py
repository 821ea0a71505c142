"""The second command of a pair, stored from before the first is sent until the second is answered.

It is encrypted, because it may hold words that the register encrypts, such as the note of a visit.
"""

from datetime import timedelta
from secrets import token_hex
from typing import Any, Protocol, get_args
from uuid import UUID

import msgspec
import sqlalchemy as sa
import structlog

from chassis.crypto.sealing import ColumnRef, UnsealableError, Vault
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.dispatch.commands import ConcludeOrder
from contracts.governance.commands.tasks import LinkTaskCanvass, ReleaseTaskNames
from contracts.intake.commands.recurring import LinkProblemTopic
from contracts.registry.commands.canvasses import AnswerCanvass
from contracts.rpc import Command

log = structlog.get_logger()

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
    ) RETURNING id, created_at, body
)
SELECT id, body FROM claimed ORDER BY created_at
""")
# What release 0.5.0 stored. A migration has no key to encrypt it with.
_IN_CLEAR = sa.text("""SELECT id, body FROM pending_commands WHERE body LIKE '{"id"%'""")
_REPLACE = sa.text("UPDATE pending_commands SET body = :body WHERE id = :id")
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
    """Pending commands in PostgreSQL. Without `keys`, only this object can read what it stores."""

    def __init__(self, database: Database, keys: str, *, due_after: timedelta = DUE_AFTER) -> None:
        self._database = database
        # Nothing is looked up by a hash, so any index key will do.
        self._vault = Vault.parse(keys or f"1:{token_hex(32)}", index_key=token_hex(32))
        self._due_after = due_after

    def add(self, pending: PendingCommand) -> None:
        """Store a pending command."""
        with self._database.autocommitting() as connection:
            connection.execute(_ADD, self._seal(pending.id, msgspec.json.encode(pending)))

    def delete(self, pending_id: UUID) -> None:
        """Delete a pending command."""
        with self._database.autocommitting() as connection:
            connection.execute(_DELETE, {"id": pending_id})

    def claim_due(self) -> list[PendingCommand]:
        """Return the commands that requests did not finish, oldest first, and postpone their next try."""
        params = {"due_after": self._due_after, "batch_size": BATCH_SIZE}
        with self._database.autocommitting() as connection:
            for row in connection.execute(_IN_CLEAR).all():
                connection.execute(_REPLACE, self._seal(row.id, row.body))
            rows = connection.execute(_CLAIM_DUE, params).all()
        return [pending for row in rows if (pending := self._open(row.id, row.body))]

    def delete_expired(self) -> int:
        """Delete the commands that no service has answered for `MAX_AGE`, and return their number."""
        with self._database.autocommitting() as connection:
            return connection.execute(_DELETE_EXPIRED, {"max_age": MAX_AGE}).rowcount

    def _seal(self, pending_id: UUID, body: bytes) -> dict[str, object]:
        return {"id": pending_id, "body": self._vault.seal(body.decode(), _locate(pending_id))}

    def _open(self, pending_id: UUID, sealed: bytes) -> PendingCommand | None:
        """Decrypt a command. Return None if its key is missing, so that the other commands can still run."""
        try:
            return msgspec.json.decode(self._vault.open(sealed, _locate(pending_id)), type=PendingCommand)
        except UnsealableError:
            log.warning("pair.unreadable", pending_id=str(pending_id))
            return None


def _locate(pending_id: UUID) -> ColumnRef:
    return ColumnRef("pending_commands", pending_id, "body")

"""The unit of work: one transaction, the values it has loaded and those it will write."""

from collections.abc import Callable, Sequence
from datetime import datetime
from typing import cast
from uuid import UUID

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data import direct
from chassis.data.epochs import NOW_AND_EPOCH
from chassis.data.outbox import Outbox
from chassis.data.store import AfterCommit, Staged
from chassis.principal import Principal


class UnitOfWork:
    """One transaction. `context` and `cause` belong to the message that is being handled.

    `now` is the cell's time at the start. Events are emitted under the name `source`, in `epoch`. The queries
    `opening` are sent in the same round trip as BEGIN; `opened` holds the rows of each.
    """

    def __init__(
        self,
        connection: Connection,
        *,
        source: str,
        context: Context,
        opening: Sequence[direct.Query] = (),
    ) -> None:
        self.connection = connection
        self.source = source
        self.context = context
        self.cause: UUID | None = None
        first = (NOW_AND_EPOCH, {"source": source})
        ((now, epoch),), *self.opened = direct.fetch_each(connection, [first, *opening])
        self.now: datetime = now
        self.epoch: int = epoch
        self._parts: dict[type[Staged], Staged] = {}

    @property
    def outbox(self) -> Outbox:
        """The messages sent by this unit of work."""
        return self.store(Outbox)

    @property
    def principal(self) -> Principal:
        """The caller of the current message. Raises: Forbidden if there is none."""
        return self.context.require_principal()

    def store[S: Staged](self, cls: type[S]) -> S:
        """Return this unit's instance of a store or journal."""
        part = self._parts.get(cls)
        if part is None:
            part = self._parts[cls] = cls(self)
        return cast("S", part)

    def after_commit(self, action: Callable[[], None]) -> None:
        """Run `action` after the commit, unless the current message is refused."""
        self.store(AfterCommit).append(action)

    def keep(self) -> None:
        """Accept the changes of the current message."""
        for part in self._parts.values():
            part.keep()

    def discard(self) -> None:
        """Drop the changes of the current message."""
        for part in self._parts.values():
            part.discard()

    def flush(self, also: Callable[[], None] | None = None) -> None:
        """Write all accepted changes in one round trip, store by store in their flush order."""
        with direct.pipeline(self.connection):
            for part in sorted(self._parts.values(), key=lambda each: each.flush_order):
                part.flush()
            if also is not None:
                also()

    def run_after_commit(self) -> None:
        """Run the actions registered with `after_commit`."""
        for action in self.store(AfterCommit).ready:
            action()

"""Keeps the open streams, limits their number, and finds those that a change may concern."""

import socket
from collections.abc import Iterator

from chassis.principal import Principal
from contracts.vocabulary import Role
from gateway.live.changes import AccountChange, AnyChange, Change, NewMessage

MAX_STREAMS = 10_000
# The rest is kept for staff, who must hear of a danger however many residents have a page open.
RESIDENTS_SHARE = 0.6
# The roles that act on a new report. Their events are never delayed.
_RESPONDERS = (Role.DISPATCHER, Role.DEPARTMENT, Role.GRID_WORKER, Role.HOTLINE)
# File descriptors reserved for the broker, the metrics and a connection that is being refused.
_OTHER_FILES = 64


def count_possible_streams(file_limit: int) -> int:
    """Return how many streams a process with this limit of open files can hold."""
    return min(MAX_STREAMS, file_limit - _OTHER_FILES)


class Stream:
    """The connection of an open page, which ends at `until`."""

    def __init__(
        self, connection: socket.socket, principal: Principal, *, overview: bool, until: float
    ) -> None:
        self.connection = connection
        self.principal = principal
        self.is_resident = principal.roles <= {Role.RESIDENT}
        self.is_responder = principal.has(*_RESPONDERS)
        self.overview = overview
        self.until = until
        self.unread = bytearray()


class OpenStreams:
    """The open streams by account, so that a change of a case is not compared with every resident."""

    def __init__(self, capacity: int) -> None:
        self._capacity = capacity
        self._all: set[Stream] = set()
        self._of_staff: set[Stream] = set()
        self._by_account: dict[str, set[Stream]] = {}

    def __len__(self) -> int:
        return len(self._all)

    def __iter__(self) -> Iterator[Stream]:
        return iter(list(self._all))

    def __contains__(self, stream: Stream) -> bool:
        return stream in self._all

    def add(self, stream: Stream) -> bool:
        """Add a stream if there is room for it; return whether there was."""
        if len(self) >= self._capacity * (RESIDENTS_SHARE if stream.is_resident else 1):
            return False
        self._all.add(stream)
        self._by_account.setdefault(stream.principal.subject, set()).add(stream)
        if not stream.is_resident:
            self._of_staff.add(stream)
        return True

    def remove(self, stream: Stream) -> None:
        """Remove an open stream."""
        self._all.remove(stream)
        self._of_staff.discard(stream)
        self._by_account[stream.principal.subject].remove(stream)
        if not self._by_account[stream.principal.subject]:
            del self._by_account[stream.principal.subject]

    def list_cockpits(self) -> list[Stream]:
        """Return the streams that want the overview. Thread-safe."""
        return [each for each in list(self._of_staff) if each.overview]

    def find_candidates(self, change: AnyChange) -> set[Stream]:
        """Return all streams that a change concerns, and perhaps others."""
        if isinstance(change, AccountChange):
            return self._find_of(change.account_id)
        if isinstance(change, NewMessage):
            return self._find_of(*change.recipients)
        if isinstance(change, Change):
            return self._of_staff | self._find_of(change.reporter_id, change.submitter_id)
        return set(self._all)

    def _find_of(self, *accounts: object) -> set[Stream]:
        return {stream for account in accounts for stream in self._by_account.get(str(account), ())}

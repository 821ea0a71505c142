"""Limits the rate of events to pages, since each page reacts to one with a dozen requests."""

from gateway.turns import Turns

# How many pages are told at once, and how many in each second after that.
AT_ONCE, PAGES_PER_S = 50, 15
# A desk asks every service for its to-dos, so fifty at once would hold up reports for two seconds.
DESKS_AT_ONCE, DESKS_PER_S = 8, 4


class Pacer[Page]:
    """Holds the events of pages until it is their turn. A page gets all of its events in one turn."""

    def __init__(self, *, at_once: int, per_s: float, now: float) -> None:
        self._waiting: dict[Page, list[bytes]] = {}
        self._turns = Turns(at_once=at_once, per_s=per_s, now=now)

    def __len__(self) -> int:
        """The number of pages that wait."""
        return len(self._waiting)

    def add(self, page: Page, event: bytes) -> None:
        """Hold an event, unless the same one waits for this page already."""
        events = self._waiting.setdefault(page, [])
        if event not in events:
            events.append(event)

    def drop(self, page: Page) -> bool:
        """Forget a page; return whether events were waiting for it."""
        return self._waiting.pop(page, None) is not None

    def take_due(self, *, now: float) -> list[tuple[Page, bytes]]:
        """Return the pages whose turn has come, each with its events."""
        due = []
        while self._waiting and self._turns.take(now=now):
            page = next(iter(self._waiting))
            due.append((page, b"".join(self._waiting.pop(page))))
        return due

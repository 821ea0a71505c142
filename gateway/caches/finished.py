"""Pages that were made a moment ago."""

import threading
from collections import OrderedDict
from collections.abc import Callable

from gateway.caches.shared import Shared

AGE_S = 20.0
_MOST = 500


class FinishedPages:
    """Each page is made once for all who ask for it within `AGE_S`."""

    def __init__(self) -> None:
        self._pages: OrderedDict[tuple[str, str], Shared[str]] = OrderedDict()
        self._lock = threading.Lock()

    def get(self, key: tuple[str, str], make: Callable[[], str]) -> str:
        """Return the page of an address and a language. Raises: whatever `make` raises."""
        with self._lock:
            page = self._pages.setdefault(key, Shared(age_s=AGE_S))
            self._pages.move_to_end(key)
            while len(self._pages) > _MOST:
                self._pages.popitem(last=False)
        return page.get(make)

"""A short-lived cache of rendered pages."""

import threading
from collections import OrderedDict
from collections.abc import Callable

from gateway.caches.shared import SharedResult

AGE_S = 20.0
_MAX_PAGES = 500


class PageCache:
    """Renders each page once and shares it among all requests within `age_s`."""

    def __init__(self, *, age_s: float = AGE_S) -> None:
        self._age_s = age_s
        self._pages: OrderedDict[tuple[str, str], SharedResult[str]] = OrderedDict()
        self._lock = threading.Lock()

    def get(self, key: tuple[str, str], make: Callable[[], str]) -> str:
        """Return the page for `key`, rendering it with `make` if needed. Raises: any error of `make`."""
        with self._lock:
            page = self._pages.setdefault(key, SharedResult(age_s=self._age_s))
            self._pages.move_to_end(key)
            while len(self._pages) > _MAX_PAGES:
                self._pages.popitem(last=False)
        return page.get(make)

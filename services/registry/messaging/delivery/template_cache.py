"""The contents of a vendor's approved templates, fetched once an hour."""

import threading
import time
from collections.abc import Callable, Mapping

from services.registry.messaging.delivery.message import Outcome, State

_KEPT_S, _PREVIEW_WAIT_S = 3600.0, 1.0


class TemplateCache:
    """Caches the contents of templates by id, as `fetch` returns them."""

    def __init__(self, fetch: Callable[[], Mapping[str, str] | Outcome]) -> None:
        self._fetch = fetch
        self._contents: Mapping[str, str] = {}
        self._valid_until = 0.0
        self._fetching = threading.Lock()

    def get_content(self, template_id: str) -> str | Outcome:
        """Return a template's content, or an empty string if the vendor does not list it.

        If the vendor is down, the last fetched list is used.
        """
        with self._fetching:
            if time.monotonic() >= self._valid_until:
                answer = self._fetch()
                if not isinstance(answer, Outcome):
                    self._contents = answer
                elif not self._contents and answer.state is not State.FAILED:
                    # Nothing has been sent yet, whatever has become of this request.
                    return Outcome(State.WAITING, reason=answer.reason)
                self._valid_until = time.monotonic() + _KEPT_S
            return self._contents.get(template_id, "")

    def get_content_for_preview(self, template_id: str) -> str:
        """Return a template's content, waiting at most a second, because a user is writing a warning."""
        if time.monotonic() >= self._valid_until and not self._fetching.locked():
            fetching = threading.Thread(target=self.get_content, args=(template_id,), daemon=True)
            fetching.start()
            fetching.join(_PREVIEW_WAIT_S)
        return self._contents.get(template_id, "")

    def expire(self) -> None:
        """Expire the cache, so that the next use fetches the templates again."""
        self._valid_until = 0.0

"""The contents of a vendor's approved templates, fetched once an hour."""

import threading
import time
from collections.abc import Callable, Mapping

from services.registry.messaging.delivery.message import Outcome, State

_KEPT_S, _PREVIEW_WAIT_S = 3600.0, 1.0


class TemplateCache:
    """Keeps what `fetch` returns: the contents of templates by their ids."""

    def __init__(self, fetch: Callable[[], Mapping[str, str] | Outcome]) -> None:
        self._fetch = fetch
        self._contents: Mapping[str, str] = {}
        self._valid_until = 0.0
        self._fetching = threading.Lock()

    def content(self, template_id: str) -> str | Outcome:
        """Return a template's content, empty if unlisted; an earlier list will do if the vendor is down."""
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

    def content_for_preview(self, template_id: str) -> str:
        """Return a template's content if it is known within a second: somebody is writing a warning."""
        if time.monotonic() >= self._valid_until and not self._fetching.locked():
            fetching = threading.Thread(target=self.content, args=(template_id,), daemon=True)
            fetching.start()
            fetching.join(_PREVIEW_WAIT_S)
        return self._contents.get(template_id, "")

    def expire(self) -> None:
        """Have the next use fetch the templates again."""
        self._valid_until = 0.0

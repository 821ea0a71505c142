"""The joint conference 联席会议 of the demo: one meeting handles all pending cases."""

import threading
from typing import Any

from demo.plans.case_builder import DISPATCHER
from demo.plans.slots import Slot
from demo.users import API, Users

_TITLE = "社区工作联席会议"
_AGENDA = f"{API}/conference/agenda"
_MEETINGS = f"{API}/conference/meetings"


class Conference:
    """Finds the agenda item of a case, and convenes a meeting if the case is on no agenda."""

    def __init__(self, users: Users, *, run: str) -> None:
        self._users = users
        self._run = run
        self._lock = threading.Lock()
        self._items: dict[tuple[str, int], str] = {}

    def find_item(self, case_id: str, cycle: int, slot: Slot) -> str:
        """Return the API path of a case's agenda item."""
        with self._lock:
            key = (case_id, cycle)
            if key not in self._items:
                self._items[key] = self._find_open_item(case_id) or self._convene_meeting(case_id, slot)
            return self._items[key]

    def _convene_meeting(self, case_id: str, slot: Slot) -> str:
        """Convene a meeting, and return the API path of the case's agenda item. Raises: LookupError."""
        meeting = {"held_on": slot.day.isoformat(), "title": _TITLE}
        token = self._users.token(DISPATCHER)
        self._users.client.post(_MEETINGS, meeting, token=token, key=f"{self._run}:{slot.number}")
        found = self._find_open_item(case_id)
        if found is None:
            raise LookupError(f"the case {case_id} is on no agenda")
        return found

    def _find_open_item(self, case_id: str) -> str | None:
        """Return the API path of the case's undecided agenda item, or None."""
        agenda: dict[str, Any] = self._users.client.get(_AGENDA, token=self._users.token(DISPATCHER))
        for meeting in agenda["meetings"]:
            for item in meeting["items"]:
                if item["case_id"] == case_id and item["outcome"] is None:
                    return f"/conference/meetings/{meeting['meeting_id']}/items/{item['item_id']}"
        return None

"""Sends HTTP requests as the users of a demo cell."""

from contextlib import AbstractContextManager
from datetime import datetime, timedelta
from typing import Any

from demo.http_client import Client
from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.waiting import wait_until
from services.registry.demo import PASSWORD

GRID, COMMITTEE = "c02-g01", "committee-c02"
_ROLL_S = 60


class People(AbstractContextManager["People"]):
    """An HTTP client for all users of one cell, each signed in once."""

    def __init__(self, cell: Cell) -> None:
        self._client = Client(LOOPBACK, cell.ports["gateway"])
        self._tokens: dict[str, str] = {}

    def __exit__(self, *_: object) -> None:
        self._client.close()

    def get(self, login: str, path: str) -> dict[str, Any]:
        """Send a GET request as a user; return the response without the time of the request."""
        answer = self._client.get(f"/api/v1{path}", token=self._get_token(login))
        answer.pop("at", None)
        return answer

    def post(self, login: str, path: str, body: dict[str, Any]) -> dict[str, Any]:
        """Send a POST request as a user, and return the response. Raises: RefusedError."""
        return self._client.post(f"/api/v1{path}", body, token=self._get_token(login))

    def _get_token(self, login: str) -> str:
        """Return a user's token, signing the user in on the first call."""
        if login not in self._tokens:
            credentials = {"login": login, "password": PASSWORD}
            self._tokens[login] = self._client.post("/api/v1/sessions", credentials)["token"]
        return self._tokens[login]


def announce_vote(people: People, now: datetime) -> None:
    """Create a household vote and publish its notice, so that a later version can continue the vote."""
    said = {
        "place": GRID,
        "roll_kind": "households",
        "mode": "open",
        "title": "公共晾衣架",
        "text": "是否在小区增设公共晾衣架?",
    }
    vote = f"/votes/{people.post(COMMITTEE, '/votes', said)['vote_id']}"
    people.post(COMMITTEE, f"{vote}/rule", {"rule": "CN-1990.residents"})
    people.post(COMMITTEE, f"{vote}/roll", {"as_of": now.date().isoformat()})
    if not wait_until(lambda: people.get(COMMITTEE, vote)["state"] == "roll_published", seconds=_ROLL_S):
        raise OperatorError("The roll was not published.")
    people.post(COMMITTEE, f"{vote}/roll/freeze", {})
    times = {"opens_at": now + timedelta(minutes=30), "closes_at": now + timedelta(days=20)}
    people.post(COMMITTEE, f"{vote}/notice", {name: at.isoformat() for name, at in times.items()})


def add_small_records(people: People, now: datetime) -> None:
    """Store a consultation, a duty phone and a question, which the demo's sample data lacks."""
    later = (now + timedelta(days=10)).isoformat()
    asked = {"title": "花坛种什么", "places": [GRID], "options": ["月季", "菊花"], "closes_at": later}
    people.post(COMMITTEE, "/consultations", asked)
    people.post("officer-cgj", "/duty-phones", {"unit": "CGJ", "phone": "0000-0009000"})
    people.post("clerk-c02", "/questions", {"text": "周六能办事吗？", "answer": "上午可以。", "shared": True})

"""Adds topics, an upcoming hearing and an open vote to a new demo cell."""

import time
from collections.abc import Mapping
from contextlib import closing
from datetime import datetime, timedelta
from typing import Any

from demo.users import API, Users
from ops.cell import Cell

# The law asks for ten days between a notice and what it announces.
BEGUN_BEFORE = timedelta(days=13)
_LASTS = timedelta(days=4)
_ANNOUNCED = timedelta(days=10, hours=1)
_RETRY_FOR_S = 60.0
_COMMITTEES = {"c01": "committee-c01", "c02": "committee-c02"}
_ADMITTED = {"reason": "属居民公共事务，予以受理。"}
_TOPICS: tuple[tuple[str, Mapping[str, str]], ...] = (
    (
        "c02",
        {
            "subject": "public_facility",
            "title": "小区内兴办幼儿园",
            "text": "小区适龄儿童较多，建议利用闲置的锅炉房旧址兴办一所幼儿园。",
        },
    ),
    (
        "c01",
        {
            "subject": "environment",
            "title": "垃圾桶挪到楼后",
            "text": "楼前的垃圾桶夏天气味大，建议挪到楼后，早晚各清运一次。",
        },
    ),
)
# Only the households of this community are on record in a demo.
_VOTE = {
    "place": "c02-g02",
    "roll_kind": "households",
    "mode": "secret",
    "title": "大门晚上十一点关",
    "text": "小区大门每晚十一点关闭，凭门卡进出，是否同意？",
}
_RULE = "CN-2026.residents"


class _Committees:
    """Sends idempotent requests as the residents' committees."""

    def __init__(self, users: Users) -> None:
        self._users = users

    def post(self, community: str, path: str, body: Mapping[str, Any]) -> dict[str, Any]:
        """Send a POST request as a community's committee, and return the response."""
        token = self._users.token(_COMMITTEES[community])
        return self._users.client.post(
            f"{API}{path}", dict(body), token=token, key=f"first:{community}:{path}"
        )

    def wait_for_roll(self, vote: str) -> None:
        """Wait until the vote's roll is published. Raises: TimeoutError."""
        until = time.monotonic() + _RETRY_FOR_S
        while self._users.client.get(f"{API}{vote}")["state"] != "roll_published":
            if time.monotonic() > until:
                raise TimeoutError("the roll of the first vote is not compiled")
            time.sleep(0.1)


def add(cell: Cell, *, begun: datetime, now: datetime) -> None:
    """Create the topics, hearing and vote at cell time `begun`, so that they are in progress at `now`.

    Raises: RefusedError, TimeoutError.
    """
    users = Users(*cell.gateway, departments={}, retry_for_s=_RETRY_FOR_S)
    with closing(users):
        committees = _Committees(users)
        for community, said in _TOPICS:
            topic = committees.post(community, "/topics", said)["topic_id"]
            committees.post(community, f"/topics/{topic}/admission", _ADMITTED)
            if said["subject"] == "public_facility":
                _announce_hearing(committees, community, topic, now)
        _open_vote(committees, begun, now)


def _announce_hearing(committees: _Committees, community: str, topic: str, now: datetime) -> None:
    body = {"topic_id": topic, "title": "兴办幼儿园听证会", "seats": 15}
    hearing = f"/hearings/{committees.post(community, '/hearings', body)['hearing_id']}"
    notice = {
        "venue": "社区活动室",
        "draw_source": "报名截止次日公布的双色球开奖号码",
        "registration_until": (now + _LASTS).isoformat(),
        "held_at": (now + 2 * _LASTS).isoformat(),
    }
    committees.post(community, f"{hearing}/notice", notice)
    committees.post(community, f"{hearing}/steps", {"step": "open_registration", "reason": ""})


def _open_vote(committees: _Committees, begun: datetime, now: datetime) -> None:
    community = _VOTE["place"].partition("-")[0]
    vote = f"/votes/{committees.post(community, '/votes', _VOTE)['vote_id']}"
    committees.post(community, f"{vote}/rule", {"rule": _RULE})
    committees.post(community, f"{vote}/roll", {"as_of": begun.date().isoformat()})
    committees.wait_for_roll(vote)
    committees.post(community, f"{vote}/roll/freeze", {})
    times = {"opens_at": (begun + _ANNOUNCED).isoformat(), "closes_at": (now + _LASTS).isoformat()}
    committees.post(community, f"{vote}/notice", times)

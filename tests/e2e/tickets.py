"""The city's tickets, as the hotline sees them over HTTP."""

from datetime import UTC, datetime, timedelta
from typing import Any

from tests.e2e.conftest import District
from tests.e2e.walking import Trail

TEXT, ADDRESS, REASON = "路灯不亮，晚上看不清路。", "桥头一区2栋", "市民称修好两天后又不亮了"
FIRST, SECOND = "经查，灯泡损坏，已更换。", "经查，电缆老化，已更换电缆。"


def open_tickets(district: District, prefix: str) -> dict[str, Any]:
    listed = district.person("hotline").get("/city-tickets").json()["items"]
    return {each["ticket"]: each for each in listed if each["ticket"].startswith(prefix)}


def in_minutes(trail: Trail, minutes: int) -> str:
    at = datetime.fromisoformat(trail.now()).astimezone(UTC) + timedelta(minutes=minutes)
    return at.replace(microsecond=0).isoformat()


def finish(trail: Trail, case_id: str) -> None:
    trail.take("dispatcher", case_id, "classification", {"category": "0202"})
    trail.checked(case_id)
    trail.case_when(case_id, "closed")

"""A community's votes and hearings in a running cell, as short as the rules allow."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from tests.e2e.district import Person
from tests.e2e.neighbourhood import GRID, Neighbourhood, made, state_when
from tests.support import clock

CLERKS = ("clerk-c02", "clerk2-c02", "clerk3-c02")
QUESTION = {
    "place": GRID,
    "roll_kind": "households",
    "mode": "secret",
    "title": "增设晾衣架",
    "text": "是否在小区空地增设晾衣架?",
}
SCAN = "ab" * 32


def drafted(people: Neighbourhood, **changes: Any) -> str:
    """Draft a question, and return its path."""
    return f"/votes/{made(people.committee, '/votes', {**QUESTION, **changes})['vote_id']}"


def listed(people: Neighbourhood, vote: str, rule: str = "CN-2026.residents") -> str:
    """Bind a vote to its rule and have its roll published; return the roll's path."""
    made(people.committee, f"{vote}/rule", {"rule": rule})
    return listed_anew(people, vote)


def listed_anew(people: Neighbourhood, vote: str) -> str:
    today = clock.now(people.district).date().isoformat()
    made(people.committee, f"{vote}/roll", {"as_of": today})
    state_when(people, vote, "roll_published")
    return f"/rolls/{people.committee.get(vote).json()['roll']['roll_id']}"


def opened(people: Neighbourhood, vote: str, *, days: float = 10) -> None:
    """Freeze a roll, announce a day of voting after so many days, and let it begin."""
    made(people.committee, f"{vote}/roll/freeze", {})
    times = {"opens_at": people.at(days=days, minutes=10), "closes_at": people.at(days=days + 1)}
    made(people.committee, f"{vote}/notice", times)
    people.pass_days(days + 0.01)
    state_when(people, vote, "open")


def ended(people: Neighbourhood, vote: str) -> None:
    """Have the guidance centre end a vote whose result nobody needs."""
    made(people.district.person("dispatcher"), f"{vote}/voiding", {"reason": "试行, 不作决定。"})


def entitlements(who: Person, roll: str) -> list[str]:
    """Return all entries of a roll that somebody may see."""
    found, cursor = [], None
    while True:
        asked = {"limit": 100} | ({} if cursor is None else {"cursor": cursor})
        page = who.get(f"{roll}/entries", **asked).json()
        found += [each["entitlement_id"] for each in page["items"]]
        cursor = page["next_cursor"]
        if cursor is None:
            return found


def entered(clerks: Iterable[Person], vote: str, number: int, choice: str) -> str:
    """Have each clerk enter a slip, and return how far it has come."""
    slip = {"number": number, "choice": [choice], "scan_sha256": SCAN}
    return [made(each, f"{vote}/slips", slip)["stage"] for each in clerks][-1]


class Registered(NamedTuple):
    """Somebody who takes part in a hearing."""

    who: Person
    id: str
    code: str

    @property
    def named(self) -> dict[str, str]:
        return {"registration_id": self.id}


class Hearing:
    """A hearing with three seats; a resident raises its topic first, unless that is done."""

    def __init__(self, people: Neighbourhood, *, topic_id: str = "", **topic: str) -> None:
        self.people = people
        committee = people.committee
        self.topic_id = topic_id or made(people.residents[0], "/topics", topic)["topic_id"]
        made(committee, f"/topics/{self.topic_id}/admission", {"reason": "属居民公共事务, 予以受理。"})
        drafted = {"topic_id": self.topic_id, "title": f"{topic['title']}听证会", "seats": 3}
        self.path = f"/hearings/{made(committee, '/hearings', drafted)['hearing_id']}"
        notice = {
            "venue": "社区活动室",
            "draw_source": "报名截止次日公布的双色球开奖号码",
            "registration_until": people.at(days=1),
            "held_at": people.at(days=10, hours=1),
        }
        made(committee, f"{self.path}/notice", notice)
        people.step(self.path, "open_registration")

    def register(self, who: Person, side: str = "for") -> Registered:
        said = made(who, f"{self.path}/registrations", {"capacity": "interested", "side": side})
        return Registered(who, said["registration_id"], said["code"])

    def hold(self, panel: Iterable[Registered]) -> None:
        """Draw the seats, have everybody come on the day, and close."""
        people = self.people
        people.pass_days(1.1)
        made(people.committee, f"{self.path}/seats", {"public_value": "03 08 17 21 25 32 + 05"})
        people.step(self.path, "begin_check_in")
        people.pass_days(9)
        for each in panel:
            made(people.clerk, f"{self.path}/check-ins", {"code": each.code})
        people.step(self.path, "open")
        people.step(self.path, "close")

    def sign(self, panel: Iterable[Registered]) -> None:
        for each in panel:
            made(each.who, f"{self.path}/signatures", {**each.named, "signs": True})

    def report(self) -> None:
        """Answer every opinion, and publish the report."""
        people = self.people
        people.step(self.path, "complete_minutes")
        for each in people.committee.get(self.path).json()["opinions"]:
            answer = {"answer": "adopted", "reason": "采纳该意见。"}
            made(people.committee, f"{self.path}/opinions/{each['opinion_id']}/answer", answer)
        made(people.committee, f"{self.path}/report", {"text": "听证报告: 到会代表的意见均已答复。"})

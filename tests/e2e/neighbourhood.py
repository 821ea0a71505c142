"""A community's committee, clerk and residents, for tests of decisions."""

import secrets
from datetime import datetime, timedelta
from typing import Any
from uuid import uuid4

from tests.e2e.district import Person, eventually
from tests.support import clock

GRID = "c02-g02"
COMMITTEE, CLERK, DISPATCHER = "committee-c02", "clerk-c02", "dispatcher"
WAIT_S = 90


class Neighbourhood:
    """The community, and what its people do."""

    def __init__(self, district: Any, residents: list[Person]) -> None:
        self.district = district
        self.residents = residents
        self.committee, self.clerk = district.person(COMMITTEE), district.person(CLERK)

    def pass_days(self, days: float) -> None:
        clock.advance(self.district, timedelta(days=days))

    def pass_until(self, moment: str) -> None:
        """Move the clock to a minute after a time that the API has given."""
        left = datetime.fromisoformat(moment) - clock.now(self.district)
        clock.advance(self.district, left + timedelta(minutes=1))

    def at(self, **ahead: float) -> str:
        return (clock.now(self.district) + timedelta(**ahead)).isoformat()

    def step(self, path: str, step: str, reason: str = "") -> dict[str, Any]:
        return made(self.committee, f"{path}/steps", {"step": step, "reason": reason})

    def order_of(self, case_id: str) -> dict[str, Any]:
        def offered() -> list[dict[str, Any]]:
            found = self.district.person(DISPATCHER).get(f"/cases/{case_id}/orders").json()
            return [each for each in found.get("items", ()) if each["state"] == "offered"]

        (order,) = eventually(offered, bool, WAIT_S)
        return dict(order)


def made(who: Person, path: str, body: dict[str, Any]) -> dict[str, Any]:
    answer = who.post(path, body)
    assert answer.ok, f"{path}: {answer.text}"
    return dict(answer.json())


def refused(who: Person, path: str, body: dict[str, Any]) -> str:
    answer = who.post(path, body)
    assert not answer.ok, answer.text
    return str(answer.json()["code"])


def cast(people: Neighbourhood, vote: str, who: list[Person], choice: str) -> None:
    for each in who:
        (entitlement,) = each.get(f"{vote}/entitlements").json()["items"]
        ballot = {
            "entitlement_id": entitlement["entitlement_id"],
            "ballot_id": str(uuid4()),
            "choice": [choice],
            "nonce": secrets.token_hex(32),
        }
        made(each, f"{vote}/ballots", ballot)
    assert refused(who[0], f"{vote}/ballots", {**ballot, "ballot_id": str(uuid4())}) in (
        "participated",
        "not_on_roll",
    )
    assert people.committee.get(vote).json()["totals"] is None


def state_when(people: Neighbourhood, vote: str, state: str) -> None:
    eventually(lambda: people.committee.get(vote).json()["state"], lambda seen: seen == state, WAIT_S)

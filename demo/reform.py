"""The article's reform, carried out through the API: a street office and seven communities become five.

The article gives the totals: 100-odd staff, 9 more and 400 m² more for activities in each community, and
110,000 yuan instead of 50,000.
"""

from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from datetime import date
from itertools import cycle
from typing import Any
from uuid import NAMESPACE_URL, uuid5

from demo.district.before_reform import LEADERS, NEW, OFFICE, OFFICE_STAFF, OLD
from demo.users import API, Users
from ops.cell import Cell
from ops.errors import OperatorError
from ops.waiting import wait_until
from services.registry.demo import derive_account_id
from services.registry.places import reference_data

TITLE = "撤销桥头街道办事处，七个社区整合为五个"
# Yuan a year. The article gives the first; the second is what makes 110,000 for each of five.
_COMMUNITY_YUAN, _OFFICE_YUAN = 50_000, 200_000
# Square metres, invented so that each centre has over 100, and activity rooms grow by 400 on average.
_OFFICE_M2, _ACTIVITY_M2, _FLOOR_M2, _FLOORS = 120, 200, 340, 4
# The article names the departments that take over tasks of the street office.
_TO_DISTRICT = ("SFJ", "YJJ", "MZJ", "WJJ", "RSJ")
_PATIENCE_S = 300.0


class Reform:
    """Carries out the steps of the reform; every request is idempotent."""

    def __init__(self, users: Users) -> None:
        self._users = users
        self._rooms: list[dict[str, Any]] = []
        self.path = ""

    def furnish(self) -> None:
        """Record the budgets and premises of the units that exist before the reform. Raises: RefusedError."""
        for code in (*OLD, OFFICE):
            yuan = _OFFICE_YUAN if code == OFFICE else _COMMUNITY_YUAN
            budget = {"community": code, "amount_fen": 100 * yuan, "document": "年度工作经费"}
            self.post("dispatcher", "/funds/budgets", budget)
        without_centre = set(NEW)
        for code, (name, _, _, heir) in OLD.items():
            use = "centre" if heir in without_centre else "activity"
            without_centre.discard(heir)
            self._add_premises(f"chair-{code}", f"{name}办公用房", ("office", _OFFICE_M2), to=(heir, use))
            self._add_premises(
                f"chair-{code}", f"{name}活动室", ("activity", _ACTIVITY_M2), to=(heir, "activity")
            )
        for floor, taker in zip(range(1, _FLOORS + 1), ("c01", "c01", "c03", "c05"), strict=True):
            self._add_premises(
                LEADERS[0], f"街道办公楼{floor}层", ("office", _FLOOR_M2), to=(taker, "activity")
            )

    def draft(self, effective_on: date) -> None:
        """Draft the reorganisation. Raises: RefusedError."""
        body = {"title": TITLE, "effective_on": str(effective_on), "plan": self._build_plan()}
        self.path = (
            f"/reorganisations/{self.post('dispatcher', '/reorganisations', body)['reorganisation_id']}"
        )

    def consult(self, until: date) -> None:
        """Publish the draft for comments. Raises: RefusedError."""
        self.post("dispatcher", f"{self.path}/consultation", {"until": str(until)})

    def approve(self) -> None:
        """Record the decision. Raises: RefusedError."""
        decision = {
            "document": "区直管社区试点方案(虚构)",
            "opinions": "居民希望原来的活动室都保留，已采纳。",
        }
        self.post("dispatcher", f"{self.path}/approval", decision)

    def elect(self, body: str, day: date, communities: tuple[str, ...] = NEW) -> None:
        """Record the elections of the `committee` or of the `representatives`. Raises: RefusedError."""
        for code in communities:
            members = [str(derive_account_id(f"committee-{code}"))] if body == "committee" else []
            held = {"community": code, "body": body, "elected_on": str(day), "members": members}
            self.post("dispatcher", f"{self.path}/elections", {**held, "document": "选举结果报告单"})

    def wait_until_in_force(self) -> None:
        """Wait until the registry and the gateway have applied the reform. Raises: OperatorError."""

        def has_moved() -> bool:
            return bool(self.get(LEADERS[0], "/me")["account"]["community"] == NEW[0])

        if not wait_until(has_moved, seconds=_PATIENCE_S):
            raise OperatorError("The reform has not come into force.")

    def hand_over(self, day: date) -> None:
        """Sign and settle all handovers. Raises: RefusedError."""
        for item in self.get("dispatcher", f"{self.path}/file")["handover"]:
            signed = {
                "place": item["place"],
                "kind": item["kind"],
                "giver": "原单位负责人",
                "taker": "社区书记",
            }
            self.post("dispatcher", f"{self.path}/handover", {**signed, "day": str(day)})
        self.post("dispatcher", f"{self.path}/settlement", {})

    def list_units(self) -> list[tuple[str, ...]]:
        """Return a table row per unit, old units first: name, grids, staff, square metres and yuan."""
        funds = {each["community"]: each for each in self.get("dispatcher", f"{self.path}/preview")["funds"]}
        units = self.get("dispatcher", self.path)["effects"]["units"]
        return [
            (
                f"{sign} {each['name']['zh']}",
                *(f"{size[name]:,}" for name in ("grids", "staff")),
                f"{size['area_hundredths_m2'] // 100:,}",
                f"{funds[each['code']][f'{when}_fen'] // 100:,}",
            )
            for when, sign in (("before", "-"), ("after", "+"))
            for each in units
            if (size := each[when])
        ]

    def post(self, login: str, path: str, body: Mapping[str, Any]) -> dict[str, Any]:
        """Send a command. Raises: RefusedError."""
        key = str(uuid5(NAMESPACE_URL, f"{path} {body}"))
        return self._users.client.post(f"{API}{path}", dict(body), token=self._users.token(login), key=key)

    def get(self, login: str, path: str) -> dict[str, Any]:
        """Send a query. Raises: RefusedError."""
        return self._users.client.get(f"{API}{path}", token=self._users.token(login))

    def _add_premises(self, login: str, name: str, was: tuple[str, int], *, to: tuple[str, str]) -> None:
        """List premises in the directory, and remember their community and use after the reform."""
        rooms = {"use": was[0], "area_hundredths_m2": 100 * was[1], "tenure": "owned", "step_free": True}
        listed = self.post(login, "/directory", {"name": name, "premises": rooms})
        self._rooms.append({"listing_id": listed["listing_id"], "community": to[0], "use": to[1]})

    def _build_plan(self) -> dict[str, Any]:
        places = reference_data.read().places
        return {
            "founded": [
                {"code": each.code, "name_zh": each.name_zh, "name_en": each.name_en}
                for each in places
                if each.code in NEW
            ],
            "moved": [{"place": each.code, "to": each.parent} for each in places if each.parent in NEW],
            "ended": [
                *({"place": code, "heir": heir} for code, (*_, heir) in OLD.items()),
                {"place": OFFICE, "heir": NEW[0]},
            ],
            "staff": [
                {"account_id": str(derive_account_id(login)), **to} for login, to in _iter_staff_posts()
            ],
            "premises": self._rooms,
            "pooled": True,
        }


def _iter_staff_posts() -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the new post of each staff member who has no grid."""
    for code, leader in zip(NEW, LEADERS, strict=True):
        yield leader, {"community": code, "secretary": True}
        for login in ("clerk", "clerk2", "clerk3", "committee"):
            yield f"{login}-{code}", {"community": code}
    going_down = (*(f"chair-{code}" for code in OLD), *OFFICE_STAFF[len(_TO_DISTRICT) :])
    yield from ((login, {"community": code}) for login, code in zip(going_down, cycle(NEW)))
    yield from (
        (login, {"department": code}) for login, code in zip(OFFICE_STAFF, _TO_DISTRICT, strict=False)
    )


@contextmanager
def open_reform(cell: Cell) -> Iterator[Reform]:
    """Yield a `Reform` that is connected to a cell."""
    with closing(Users(*cell.gateway, departments={}, retry_for_s=_PATIENCE_S)) as users:
        yield Reform(users)

"""Demo data other than cases: diaries, visits, volunteers, a watch and the directory. All invented."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import date, timedelta
from itertools import cycle

from contracts.registry.views.people import Relation
from demo.actors import Actors
from demo.district.people import derive_person_id
from demo.plans.slots import Slot
from demo.users import Users
from ops.cell import Cell

COMMUNITIES = ("c01", "c02", "c03", "c04", "c05")
GRIDS = tuple(f"{community}-g{number:02}" for community in COMMUNITIES for number in range(1, 11))
TEAMS = (
    *("治安巡逻", "助老", "环境保洁", "文艺宣传", "纠纷调解", "义诊", "家电维修"),
    *("课后辅导", "助残", "法律咨询", "绿化养护", "义务理发", "扫雪"),
)
_HEARD = (
    "几位老人想在楼前添两张长椅。",
    "居民问今年什么时候开始供暖，已当面答复。",
    "新搬来一户，告诉了他们服务中心在哪里。",
    "楼道堆的纸箱，劝说后已经搬走。",
    "大家说早市收摊以后干净多了。",
)
# Kind, name, and degrees east and north.
_FACILITIES = (
    ("shop", "西门便利店", 113.5665, 37.8470),
    ("shop", "中街便利店", 113.5760, 37.8480),
    ("shop", "东门便利店", 113.5830, 37.8465),
    ("market", "段南沟菜市场", 113.5715, 37.8468),
    ("breakfast", "矿工早点铺", 113.5668, 37.8476),
    ("breakfast", "东坡豆腐脑", 113.5808, 37.8474),
    ("pharmacy", "便民药店", 113.5712, 37.8480),
    ("clinic", "段南沟卫生服务站", 113.5700, 37.8460),
    ("repair", "修鞋配钥匙", 113.5690, 37.8485),
    ("parcels", "小区快递点", 113.5716, 37.8474),
)
_ROOMS = (("centre", "段南沟社区服务中心", 120), ("activity", "段南沟居民活动室", 460))
# Only the households of this community are on record in a demo.
_CLERK, _WORKER, _HOME = "clerk-c02", "worker-c02-g01", "c02-g01-s01-d1-h101"
_ELDER = str(derive_person_id(_HOME, Relation.PARENT))
_PAIR = [str(derive_person_id(f"c02-g01-s01-d1-h{flat}", Relation.HEAD)) for flat in (102, 201)]
_WORKING_DAYS = 5


class CommunityLife:
    """Simulates community activities through the API; every request is idempotent."""

    def __init__(self, actors: Actors) -> None:
        self._post, self._get = actors.post, actors.get
        self._day: date | None = None
        self._team = self._watch = ""

    def begin(self) -> None:
        """Create the teams, fill the directory, and arrange visits. Raises: RefusedError."""
        for name, community in zip(TEAMS, cycle(COMMUNITIES)):
            team = self._post(f"clerk-{community}", "/volunteers/teams", {"name": f"{name}服务队"})["team_id"]
            self._team = team if name == "助老" else self._team
        for each in _PAIR:
            self._post(_CLERK, f"/volunteers/teams/{self._team}/members", {"person_id": each})
        self._post(_CLERK, f"/volunteers/teams/{self._team}/leader", {"person_id": _PAIR[1]})
        self._post(_CLERK, f"/volunteers/teams/{self._team}/acceptance", {"person_id": _PAIR[0]})
        for kind, name, east, north in _FACILITIES:
            point = {"longitude_deg": east, "latitude_deg": north}
            facility = {"kind": kind, "point": point, "hours": "7:00-20:00", "step_free": kind != "repair"}
            self._post(_CLERK, "/directory", {"name": name, "facility": facility})
        for at, community in enumerate(COMMUNITIES, 1):
            # No area has the code 0000, so these numbers ring nowhere.
            hours = {"hours": "周一至周五 8:30-17:30，周六上午"}
            centre = {"number": f"0000-000{at:02}00", "location": "党群服务中心一层", **hours}
            self._post(f"clerk-{community}", f"/offices/{community}", centre)
            grid = {"number": f"0000-000{at:02}01", **hours}
            self._post(f"clerk-{community}", f"/offices/{community}-g01", grid)
        for use, name, area_m2 in _ROOMS:
            rooms = {"use": use, "area_hundredths_m2": 100 * area_m2, "tenure": "lent", "step_free": True}
            self._post(_CLERK, "/directory", {"name": name, "premises": rooms})
        self._post(
            _WORKER, "/round/visits", {"household": _HOME, "every_days": 7, "about": "老人白天独自在家"}
        )

    def slot_started(self, slot: Slot) -> None:
        """Simulate a day's activities in the day's first slot. Raises: RefusedError.

        Grid workers write their diaries once a week.
        """
        day = slot.day
        if day == self._day:
            return
        if self._day is None:
            self.begin()
            terms = {"weekdays": [1], "hour": 17, "about": "敲门有人应", "signed": True}
            self._watch = self._post(
                _WORKER, "/watches", {"person_id": _ELDER, "neighbours": _PAIR, **terms}
            )["commitment_id"]
        for number, grid in enumerate(GRIDS):
            if number % _WORKING_DAYS == day.weekday():
                heard = _HEARD[(number // _WORKING_DAYS + day.toordinal()) % len(_HEARD)]
                self._post(f"worker-{grid}", "/diary", {"heard": heard}, day)
        if day.isoweekday() == 1:
            self._post(_CLERK, f"/watches/{self._watch}/signs", {}, day)
            self._post(_WORKER, "/diary", {"household": _HOME, "person_id": _ELDER, "met": "spoke"}, day)
        if day.day == 1:
            self._record_help(day)
        self._day = day

    def count_activities(self) -> dict[str, int]:
        """Return the number of teams and of grids with a diary, according to the API."""
        return {
            "teams": sum(len(self._get(f"clerk-{each}", "/volunteers")["teams"]) for each in COMMUNITIES),
            "diaries": sum(len(self._get(f"worker-{each}", "/diary?limit=1")["items"]) for each in GRIDS),
        }

    def _record_help(self, day: date) -> None:
        """Record volunteers' help and an errand of the grid worker."""
        commitment = self._post(
            _WORKER, "/volunteers/tasks", {"place": _HOME, "about": "老人想理发", "on": str(day)}
        )
        task = f"/volunteers/tasks/{commitment['commitment_id']}"
        self._post(_WORKER, f"{task}/offer", {"team_id": self._team, "task": "上门理发"})
        self._post(_WORKER, f"{task}/volunteers", {"person_id": _PAIR[0]})
        self._post(_WORKER, f"{task}/hours", {"given": [{"person_id": _PAIR[0], "minutes": 60}]})
        errand = {
            "about": "报销药费",
            "scope": "代交单据",
            "deputy": "服务中心",
            "originals": ["发票"],
            "signed": True,
            "person_id": _ELDER,
        }
        taken = self._post(
            _WORKER, "/round/errands", {"household": _HOME, "until": str(day + timedelta(days=7)), **errand}
        )
        self._post(_WORKER, f"/round/{taken['commitment_id']}/completion", {"signed": True})


@contextmanager
def open_community_life(cell: Cell) -> Iterator[CommunityLife]:
    """Yield a `CommunityLife` that is connected to a cell."""
    with closing(Users(*cell.gateway, departments={}, retry_for_s=300.0)) as users:
        yield CommunityLife(Actors(users))

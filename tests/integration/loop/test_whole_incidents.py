"""Incidents from their first report to their end."""

from datetime import UTC, datetime, timedelta
from functools import cache
from itertools import product
from types import SimpleNamespace

import pytest

from demo.actors import Actors
from demo.life import incident
from demo.life.setting import BUILDING, Days
from services.intake.incident.joining.handlers import update_members
from services.intake.incident.running.proposals import propose_all
from services.registry.demo import CLERK, HOME_GRID
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER
from tests.integration.loop.test_todos import photos, report
from tests.integration.loop.todo_lists import HOTLINE

pytestmark = pytest.mark.extended

desk = test_stopped_writes.desk
HEATING, COMPANY, GRIDS = "0303", "officer-grs", (HOME_GRID, "c01-g01", "c03-g01")
SINCE = "从傍晚开始 晚饭后 刚下班发现 半夜醒来 两个小时了， 今天 不知道为什么 我们单元 整栋楼 邻居也说"
WHAT = "暖气不热 暖气片冰凉 家里没暖气 供热停了 暖气一点温度都没有"
MORE = "，屋里只有十二度 ，请问什么时候能好 ，麻烦尽快来看看"
DANGERS = (
    "停暖后邻居烧炭取暖，一氧化碳中毒了",
    "没暖气，老人冻得昏迷了，叫不醒",
    "供热管爆了，有人被热水烫伤",
)


def test_the_demo_has_an_incident_whose_homes_are_all_warm_again(desk):
    upload = cache(lambda login, _picture: photos(desk, login)[0])
    actors = Actors(SimpleNamespace(client=desk._client, token=desk._token, upload_id=upload))
    days = Days(datetime.now(UTC) + timedelta(days=1 - incident.DAY))
    for step in (incident.begin, incident.finish, incident.finish):  # A killed `up` repeats a step.
        step(actors, days)
    (listed,) = desk.get(CLERK, "/incidents")["items"]
    assert desk.get(CLERK, f"/incidents/{listed['incident_id']}")["counts"]["fixed"] == 3


def test_150_differently_worded_reports_become_one_order_and_the_dangers_stay_apart(desk):
    def call(index, text):
        place = {"grid": GRIDS[index % 3], **({"building": BUILDING} if index % 15 == 0 else {})}
        category = HEATING if index % 4 == 1 else None
        return report(desk, text, HOTLINE, category=category, separate=False, **place).rpartition("/")[2]

    texts = [since + what + more for more, since, what in product(MORE.split(), SINCE.split(), WHAT.split())]
    homes = {call(index, text) for index, text in enumerate(texts[:100])}
    propose_all(desk.cell.databases["intake"])
    (proposal,) = desk.get(DISPATCHER, "/incidents/proposals")["items"]
    terms = {"title": "停暖", "category": proposal["category"], "lead": proposal["lead"], "places": GRIDS}
    opening = {"terms": terms, "text": "正在抢修。", "proposal": proposal["incident_id"]}
    main = desk.post(DISPATCHER, "/incidents", opening)["incident_id"]
    homes |= {call(index, text) for index, text in enumerate(texts[100:], 100)}
    dangers = [call(index, text) for index, text in enumerate(DANGERS)]
    update_members(desk.cell.databases["intake"])
    desk.cell.deliver()

    assert desk.get(DISPATCHER, f"/cases/{main}")["merged_count"] >= 0.9 * len(homes)
    ordered = {each["case_id"] for each in desk.get(COMPANY, "/department/orders?state=offered")["items"]}
    assert ordered - set(dangers) == {main}
    cases = [desk.get(DISPATCHER, f"/cases/{each}") for each in dangers]
    assert [(each["danger"], each["master_id"]) for each in cases] == [(True, None)] * len(DANGERS)

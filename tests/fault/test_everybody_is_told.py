"""A district with WeChat and text messages: people hear once and in time, also while processes are killed."""

import random
import time
from collections import Counter
from contextlib import closing
from datetime import time as clock_time
from datetime import timedelta
from urllib.parse import parse_qs, urlsplit

import psycopg
import pytest

from chassis.processing.parking import SUSPECTED
from demo.district.people import iter_homes
from ops.parked.repository import ParkedMessages
from services.quiet_hours import find_next_time
from services.registry.places import reference_data
from tests.e2e.conftest import District
from tests.e2e.district import a_report
from tests.e2e.phone import handset, launch
from tests.support import clock
from tests.support.cells import own_cell, start
from tests.support.sms_sink import SmsSink
from tests.support.tencent import CODE, tencent_server

pytestmark = pytest.mark.extended

KILLED = ["notify"] * 5 + ["sink"] * 5 + ["registry"] * 5 + ["rabbitmq"]
RUBBISH = "0101"
BURST = "供水主管爆裂，停水到今晚8点。小区东门有送水车，行动不便的居民请联系网格员送水上门。"


@pytest.fixture(scope="module")
def wechat():
    with tencent_server() as server:
        yield server


@pytest.fixture(scope="module")
def sink(tmp_path_factory):
    with closing(SmsSink(tmp_path_factory.mktemp("sms") / "journal")) as made:
        yield made


@pytest.fixture(scope="module")
def district(wechat, sink, tmp_path_factory):
    """The demo's 3,050 households; the account `resident` has linked WeChat."""
    more = {
        "QIAOTOU_WECHAT_TEMPLATES": "case.answered=MATTER:thing1,daily=DAILY:thing1",
        "QIAOTOU_DELIVERY_RATES": "sms=300",
    }
    with own_cell("told") as cell:
        start(cell, mode="demo", **(wechat.variables | sink.variables() | more))
        made = District(cell, tmp_path_factory.mktemp("photos"))
        url = resident(made).post("/me/contacts/wechat/link").json()["url"]
        linked = {"authorization_code": CODE, "state": parse_qs(urlsplit(url).query)["state"][0]}
        assert resident(made).post("/me/contacts/wechat/accept", linked).status_code == 200
        yield made


def resident(district):
    return district.person("resident")


def rows(district, service, sql):
    with psycopg.connect(district.database(service)) as connection:
        return connection.execute(sql).fetchall()


def let_it_be(district, hour, minute=0):
    """Move the clock on, and wait until what is due by then has been sent."""
    now = clock.now(district)
    clock.advance(district, find_next_time(clock_time(hour, minute), now) - now)
    none_left(district, "notify", "SELECT 1 FROM planned_delivery WHERE send_at <= cell_now()")
    clock.drain(district)
    none_left(district, "registry", "SELECT 1 FROM delivery WHERE state IN ('waiting', 'sending')")


def none_left(district, service, sql):
    until = time.monotonic() + 300
    while rows(district, service, f"{sql} LIMIT 1"):
        assert time.monotonic() < until, sql
        time.sleep(0.3)


def reported(district, **changes):
    report = a_report(occurred_at=clock.now(district).isoformat(), **changes)
    return resident(district).post("/cases", report).json()


def answered(district):
    """Have a street lamp repaired, and return how a message names it."""
    district.handle("CGJ", reported(district)["case_id"])
    return "桥头第一网格 路灯故障"


def taken(wechat):
    found = [(each["template_id"], each["data"]["thing1"]["value"]) for each in wechat.sent]
    wechat.sent.clear()
    return found


def choose(district, *, optional=True, daily=False):
    chosen = {"channels": ["wechat"], "optional": optional, "daily": daily}
    assert resident(district).post("/me/notifications", chosen).status_code == 200


@pytest.mark.release
def test_an_open_page_shows_the_answer_within_two_seconds_and_a_closed_one_leaves_it_to_wechat(
    district, wechat, playwright
):
    let_it_be(district, 10)
    seen = reported(district, category=RUBBISH)
    with launch(playwright) as browser:
        page = handset(browser, district.base).sign_in("resident")
        page.get_by_role("link", name="消息").click()
        page.get_by_text("已受理").wait_for()
        district.handle("CGJ", seen["case_id"])
        began = time.monotonic()
        page.wait_for_function("() => document.body.innerText.includes('责任部门已处理')")
        took_s = time.monotonic() - began
        with page.expect_response("**/read?thread=true"):
            page.get_by_text("责任部门已处理").click()
    unseen = answered(district)
    let_it_be(district, 10, 30)
    assert taken(wechat) == [("MATTER", unseen)]
    print(f"the answer was shown after {took_s:.2f} s")
    assert took_s < 2


def test_a_night_a_digest_and_an_opt_out(district, wechat):
    let_it_be(district, 21, 10)
    late = answered(district)
    let_it_be(district, 7, 20)
    assert taken(wechat) == []
    let_it_be(district, 7, 30)
    assert taken(wechat) == [("MATTER", late)]

    choose(district, daily=True)
    answered(district)
    answered(district)
    let_it_be(district, 17, 50)
    assert taken(wechat) == []
    let_it_be(district, 18)
    assert taken(wechat) == [("DAILY", "您关心的事今天有2条新进展")]

    answered(district)
    let_it_be(district, 19)
    choose(district, optional=False)
    let_it_be(district, 18, 30)
    assert taken(wechat) == []


def test_a_burst_main_is_told_once_to_each_under_kills(district, sink):
    let_it_be(district, 9)
    assert district.person("dispatcher").post("/announcements", {"places": ["c02"], "text": BURST}).ok
    (made,) = district.person("dispatcher").get("/announcements").json()["items"]
    seed = random.randrange(10**6)
    print(f"seed {seed}")
    chance = random.Random(seed)
    victims = chance.sample(KILLED, len(KILLED))
    kill_while_it_is_sent(district, sink, victims[::2], chance)
    ended = district.person("dispatcher").post(
        f"/announcements/{made['announcement_id']}/end", {"text": "已恢复供水。"}
    )
    assert ended.status_code == 200, ended.text
    kill_while_it_is_sent(district, sink, victims[1::2], chance)

    told = (
        "SELECT count(*), count(DISTINCT person) FROM message WHERE template ~ '^announce' GROUP BY template"
    )
    assert rows(district, "notify", told) == [(made["persons"],) * 2] * 2
    phones = {
        str(each.person.person_id): each.person.phone
        for home in iter_homes(households())
        for each in home.residents
    }
    keys = "SELECT notice->>'person_id', notice->>'template', state FROM delivery WHERE channel = 'sms'"
    states = {
        (phones[person], template.partition(".")[2]): state
        for person, template, state in rows(district, "registry", keys)
    }
    # Children and the account `resident` have no phone.
    assert len(states) == 2 * len(phones) > 12_000
    accepted = sink.accepted()
    assert len({(each.phone, each.template) for each in accepted}) == len(accepted)
    absent = Counter(
        states[key] for key in states.keys() - {(each.phone, each.template) for each in accepted}
    )
    print(f"{len(states)} keys, {len(accepted)} at the provider, the others: {dict(absent)}")
    assert absent.keys() <= {"unknown"}
    assert absent.total() < len(states) / 20


def households():
    return [each for each in reference_data.read().places if each.tier == "household"]


def kill_while_it_is_sent(district, sink, victims, chance):
    clock.advance(district, timedelta(minutes=2))
    for victim in victims:
        time.sleep(chance.uniform(0.2, 2.0))
        if victim == "sink":
            sink.close()
            sink.start()
        else:
            district.kill(victim)
    district.wait_until_healthy()
    settle(district)
    none_left(district, "notify", "SELECT 1 FROM planned_delivery")
    settle(district)
    none_left(district, "registry", "SELECT 1 FROM delivery WHERE state = 'waiting'")
    # Instead of waiting two minutes for the leases of killed processes, and then behind the receipts.
    rows(
        district, "registry", "UPDATE delivery SET next_at = '2000-01-01' WHERE state = 'sending' RETURNING 1"
    )
    none_left(district, "registry", "SELECT 1 FROM delivery WHERE state = 'sending'")


def settle(district):
    """Replay as an operator would what two kills in a row have parked, and wait for the rest."""
    lot = ParkedMessages(databases=district.servers.databases, broker=district.servers.broker)
    clock.drain(district, within_s=180)
    for each in lot.all():
        assert each.reason == SUSPECTED
        print(f"replayed {each.type}")
        lot.replay(each.key, by="operator", because="the process was killed")
    clock.drain(district, within_s=180)

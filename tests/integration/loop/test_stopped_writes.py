"""A write that spans services is finished or absent, wherever the gateway stops."""

from collections.abc import Callable
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from itertools import count
from typing import NamedTuple
from uuid import uuid4

import msgspec
import pytest
import sqlalchemy as sa

from chassis.rpc_client import ServiceUnavailable
from demo.http_client import RefusedError
from demo.life.setting import get_head_id, get_home_code
from gateway.app import create_app
from gateway.app_services import app_services_of, close
from gateway.background.pairs import finish_pairs
from gateway.pending_commands import SqlPendingCommands
from gateway.settings import GatewaySettings
from services.intake.recurring.grouping_program import group_all
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID, PASSWORD, SETTLED, WORKER
from tests.integration.loop.inline_cell import InlineClient
from tests.support.dumps import find_tables
from tests.support.messages import rows

API, OFFICER, DISPATCHER = "/api/v1", "officer-mzj", "dispatcher"
NOW = datetime.now(UTC)
NEXT_WEEK = (NOW + timedelta(days=7)).date().isoformat()
KEYS = f"1:{'c' * 64}"
APPROVAL = {"finding": "approved", "text": "经审核符合条件。"}


class Killed(BaseException):
    """The end of the gateway's process, which no handler of errors sees."""


class Desk:
    """The staff of an inline cell, and the gateway's background work."""

    def __init__(self, app, cell):
        self.cell, self._client, self._tokens = cell, InlineClient(app, cell), {}
        self._database, self._keys = app_services_of(app).database, app_services_of(app).settings.pending_keys

    def post(self, login, path, body, key=""):
        return self._client.post(f"{API}{path}", body, token=self._token(login), key=key)

    def get(self, login, path):
        return self._client.get(f"{API}{path}", token=self._token(login))

    def count(self, service, table):
        database = self._database if service == "gateway" else self.cell.databases[service]
        return rows(database, f"SELECT count(*) FROM {table}")[0][0]  # noqa: S608

    def work_in_background(self):
        finish_pairs(SqlPendingCommands(self._database, self._keys, due_after=timedelta(0)), self.cell)
        self.cell.deliver()

    def _token(self, login):
        if login not in self._tokens:
            session = self._client.post(f"{API}/sessions", {"login": login, "password": PASSWORD})
            self._tokens[login] = session["token"]
        return self._tokens[login]


class Write(NamedTuple):
    """A request. `measure` counts its effects in each service; every one grows by 1 when it is finished."""

    login: str
    path: str
    body: dict
    measure: Callable[[], tuple[int, ...]]


@pytest.fixture(scope="module")
def desk(urls, cell, tmp_path_factory):
    media = str(tmp_path_factory.mktemp("media"))
    settings = GatewaySettings(database_url=urls["gateway"], media_dir=media, pending_keys=KEYS)
    app = create_app(settings, cell)
    yield Desk(app, cell)
    close(app)


@contextmanager
def before_and_after_requests(cell, interrupt):
    """Call `interrupt` with the routing key just before and just after each request to a service."""
    send = cell._send_through_breaker

    def interrupted(service, messages, *more):
        key, _ = messages[0]
        interrupt(key)
        reply = send(service, messages, *more)
        interrupt(key)
        return reply

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(cell, "_send_through_breaker", interrupted)
        yield


def kill_at(moment):
    """Return an interruption that kills the gateway at that moment of its commands, counted from 0."""
    moments = count()

    def interrupt(key):
        if ".commands." in key and next(moments) == moment:
            raise Killed

    return interrupt


def get_order(desk, case):
    return desk.get(DISPATCHER, f"{case}/orders")["items"][0]


def count_steps(desk, case, step):
    return sum(each["step"] == step for each in desk.get(DISPATCHER, f"{case}/timeline")["entries"])


def conclude(desk):
    application = {
        "item": "old-age",
        "received": ["身份证", "户口簿", "本人银行卡或社保卡"],
        "applicant": get_head_id("4-302"),
        "household": get_home_code("4-302"),
    }
    case = f"/cases/{desk.post(CLERK, '/applications', application)['case_id']}"

    def measure():
        return (
            count_steps(desk, case, "conclude"),
            desk.count("dispatch", "work_order_result"),
            get_order(desk, case)["state"] == "completed",
            desk.get(DISPATCHER, case)["state"] == "answered",
        )

    return Write(OFFICER, f"{case}/conclusion", APPROVAL, measure)


def open_mediation(desk):
    parties = [get_head_id("4-302"), get_head_id("4-402")]
    dispute = {
        "category": "0602",
        "household": get_home_code("4-302"),
        "parties": parties,
        "text": "楼上晚上拍球，两家吵了好几回。",
        "occurred_at": NOW.isoformat(),
        "violence": False,
    }
    case = f"/cases/{desk.post(WORKER, '/disputes', dispute)['case_id']}"
    return Write(
        COMMITTEE,
        f"{case}/mediation",
        {"parties": [{"person_id": each, "agrees": True} for each in parties], "violence": False},
        lambda: (count_steps(desk, case, "open_mediation"), get_order(desk, case)["state"] == "signed"),
    )


def propose_task(desk, request):
    task = {"community": SETTLED, "item": "elderly_care", "text": "请协助了解高龄老人。", "request": request}
    funding = {"due_on": NEXT_WEEK, "funding_on": NEXT_WEEK, "funding_fen": 20_000}
    task_id = desk.post(OFFICER, "/tasks", task | funding)["task_id"]
    return f"/tasks/{task_id}", lambda: next(
        each for each in desk.get(CLERK, "/tasks/own")["items"] if each["task_id"] == task_id
    )


def start_task_canvass(desk):
    path, get_task = propose_task(desk, {"kind": "check", "subject": "people", "questions": ["身体良好"]})
    return Write(
        CLERK,
        f"{path}/canvass",
        {"title": "高龄老人排查", "due_on": NEXT_WEEK},
        lambda: (desk.count("registry", "canvass"), bool(get_task().get("canvass_id"))),
    )


def release_names(desk):
    path, get_task = propose_task(desk, {"kind": "list", "people": {"min_age": 60}, "wants_names": True})
    return Write(
        CLERK,
        f"{path}/release",
        {"columns": ["name"], "reason": "用于发放高龄津贴。"},
        lambda: (
            desk.count("registry", "list_release"),
            sum(each["people"] > 0 for each in get_task().get("releases", ())),
        ),
    )


def fail_canvass(desk):
    canvass = {"title": "老人排查", "subject": "people", "questions": ["燃气正常"], "due_on": NEXT_WEEK}
    path = f"/canvasses/{desk.post(CLERK, '/canvasses', canvass | {'places': [HOME_GRID]})['canvass_id']}"
    target = desk.get(CLERK, path)["targets"][0]["target_id"]
    return Write(
        WORKER,
        f"{path}/answers",
        {"target_id": target, "answer_id": str(uuid4()), "result": "failed", "failed": [0]},
        lambda: (desk.count("intake", "cases"), desk.get(CLERK, path)["counts"]["failed"]),
    )


def raise_problem_topic(desk):
    for _ in range(3):
        report = {"grid": HOME_GRID, "text": "翠柳新城的烧烤摊油烟呛人", "address": uuid4().hex}
        desk.post(WORKER, "/cases", report | {"occurred_at": NOW.isoformat(), "channel": "app"})
    group_all(desk.cell.databases["intake"])
    path = f"/recurring-problems/{desk.get(COMMITTEE, '/recurring-problems')['items'][0]['problem_id']}"
    return Write(
        COMMITTEE,
        f"{path}/topics",
        {"subject": "public_facility", "title": "烧烤摊油烟", "text": "请大家商议如何根治。"},
        lambda: (desk.count("governance", "topic"), len(desk.get(COMMITTEE, path)["decisions"])),
    )


@contextmanager
def expect_effects(write, times):
    before = write.measure()
    yield
    assert [now - then for now, then in zip(write.measure(), before, strict=True)] == [times] * len(before)


PAIRS = (conclude, start_task_canvass, fail_canvass, raise_problem_topic)
# Before and after each command; a mediation has one, and its event does the rest.
STOPS = [*((each, moment) for each in PAIRS for moment in range(4)), (open_mediation, 0), (open_mediation, 1)]


@pytest.mark.parametrize(("prepare", "moment"), STOPS)
def test_a_stopped_write_is_finished_or_absent_and_a_repeat_adds_nothing(desk, prepare, moment):
    write, key = prepare(desk), uuid4().hex

    with expect_effects(write, times=int(moment > 0)):
        with before_and_after_requests(desk.cell, kill_at(moment)), pytest.raises(Killed):
            desk.post(write.login, write.path, write.body, key)
        desk.work_in_background()
    with expect_effects(write, times=int(moment == 0)):
        desk.post(write.login, write.path, write.body, key)

    assert desk.count("gateway", "pending_commands") == 0


@pytest.mark.parametrize(("moment", "releases"), [(0, 0), (1, 0), (2, 0), (3, 1)])
def test_a_stopped_release_of_names_is_not_finished_behind_the_clerks_back(desk, moment, releases):
    write, key = release_names(desk), uuid4().hex

    with before_and_after_requests(desk.cell, kill_at(moment)), pytest.raises(Killed):
        desk.post(write.login, write.path, write.body, key)
    desk.work_in_background()
    assert write.measure()[1] == releases

    desk.post(write.login, write.path, write.body, key)
    assert write.measure()[1] == 1


def test_the_order_of_a_mediation_is_signed_in_the_name_of_who_opened_it(desk):
    write = open_mediation(desk)
    desk.post(write.login, write.path, write.body)

    signature = rows(
        desk.cell.databases["dispatch"],
        "SELECT by, detail ->> 'account' FROM work_order_timeline WHERE order_id = :id AND step = 'sign'",
        id=get_order(desk, write.path.removesuffix("/mediation"))["order_id"],
    )

    assert signature == [("COM", desk.get(COMMITTEE, "/me")["account"]["account_id"])]


def test_a_conclusion_is_finished_when_dispatch_is_back(desk):
    def refuse_dispatch(key):
        if key.endswith("conclude_order"):
            raise ServiceUnavailable

    write = conclude(desk)
    with expect_effects(write, times=1):
        with before_and_after_requests(desk.cell, refuse_dispatch):
            with pytest.raises(RefusedError, match="unavailable"):
                desk.post(write.login, write.path, write.body)
            desk.work_in_background()
        desk.work_in_background()


def test_a_command_that_nobody_answers_for_a_week_is_deleted(desk, monkeypatch):
    write, repository = conclude(desk), SqlPendingCommands(desk._database, KEYS)
    with before_and_after_requests(desk.cell, kill_at(0)), suppress(Killed):
        desk.post(write.login, write.path, write.body)
    assert (repository.claim_due(), repository.delete_expired()) == ([], 0)

    monkeypatch.setattr("gateway.pending_commands.MAX_AGE", timedelta(0))

    assert repository.delete_expired() == 1


def stop_after_the_first_command(desk, write):
    with before_and_after_requests(desk.cell, kill_at(1)), pytest.raises(Killed):
        desk.post(write.login, write.path, write.body)


@pytest.mark.parametrize(("prepare", "field"), [(conclude, "text"), (fail_canvass, "note")])
def test_the_words_of_a_pending_command_are_not_in_the_gateways_database(desk, urls, prepare, field):
    write, words = prepare(desk), "欧阳植入 12087654321 植入街77号院"
    stop_after_the_first_command(desk, write._replace(body=write.body | {field: words}))

    assert desk.count("gateway", "pending_commands") == 1
    assert find_tables({"gateway": urls["gateway"]}, *words.split()) == set()
    desk.work_in_background()


def test_a_pending_command_from_before_the_upgrade_is_encrypted_at_once_and_then_finished(desk, urls):
    write, gateway = conclude(desk), {"gateway": urls["gateway"]}
    with expect_effects(write, times=1):
        stop_after_the_first_command(desk, write)
        (pending,) = SqlPendingCommands(desk._database, KEYS, due_after=timedelta(0)).claim_due()
        with desk._database.autocommitting() as connection:
            in_clear = {"body": msgspec.json.encode(pending)}
            connection.execute(sa.text("UPDATE pending_commands SET body = :body"), in_clear)
        assert find_tables(gateway, APPROVAL["text"]) == {"gateway.pending_commands"}

        assert SqlPendingCommands(desk._database, KEYS).claim_due() == []

        assert find_tables(gateway, APPROVAL["text"]) == set()
        desk.work_in_background()


def test_a_pending_command_waits_for_its_key_and_is_finished_after_a_rotation(desk):
    def finish(keys):
        finish_pairs(SqlPendingCommands(desk._database, keys, due_after=timedelta(0)), desk.cell)
        desk.cell.deliver()

    write, second = conclude(desk), f"2:{'d' * 64}"
    with expect_effects(write, times=1):
        stop_after_the_first_command(desk, write)
        finish(second)
        assert desk.count("gateway", "pending_commands") == 1
        finish(f"{KEYS},{second}")


def conclude_with_an_open_part(desk):
    write = conclude(desk)
    case = write.path.removesuffix("/conclusion")
    departments = {"category": desk.get(DISPATCHER, case)["category"], "lead": "MZJ", "co_handlers": ["CGJ"]}
    desk.post(DISPATCHER, f"{case}/category", departments | {"reason": "需要城管协办。"})
    return write


def conclude_with_a_wrong_finding(desk):
    return conclude(desk)._replace(body=APPROVAL | {"finding": "agreed_orally"})


def release_without_a_reason(desk):
    return release_names(desk)._replace(body={"columns": ["name"], "reason": "好"})


@pytest.mark.parametrize(
    ("prepare", "code"),
    [
        (conclude_with_an_open_part, "parts_open"),
        (conclude_with_a_wrong_finding, "invalid"),
        (release_without_a_reason, "text_too_short"),
    ],
)
def test_a_write_that_either_service_refuses_stores_nothing(desk, prepare, code):
    write = prepare(desk)

    with expect_effects(write, times=0), pytest.raises(RefusedError, match=code):
        desk.post(write.login, write.path, write.body)

    assert desk.count("gateway", "pending_commands") == 0


def test_violence_reaches_the_police_although_an_open_part_refuses_the_conclusion(desk):
    case = open_mediation(desk).path.removesuffix("/mediation")
    departments = {"category": "0602", "lead": "COM", "co_handlers": ["CGJ"], "reason": "需要城管协办。"}
    desk.post(DISPATCHER, f"{case}/category", departments)
    before = desk.count("intake", "cases WHERE category = '0590'")

    with pytest.raises(RefusedError, match="parts_open"):
        desk.post(
            COMMITTEE, f"{case}/conclusion", {"finding": "not_agreed", "text": "动了手。", "violence": True}
        )

    assert desk.count("intake", "cases WHERE category = '0590'") == before + 1


def test_violence_reaches_the_police_although_dispatch_is_down(desk):
    def refuse_dispatch(key):
        if "dispatch" in key:
            raise ServiceUnavailable

    case = open_mediation(desk).path.removesuffix("/mediation")
    before = desk.count("intake", "cases WHERE category = '0590'")

    with (
        before_and_after_requests(desk.cell, refuse_dispatch),
        pytest.raises(RefusedError, match="unavailable"),
    ):
        desk.post(
            COMMITTEE, f"{case}/conclusion", {"finding": "not_agreed", "text": "动了手。", "violence": True}
        )

    assert desk.count("intake", "cases WHERE category = '0590'") == before + 1


def test_a_repeated_correction_does_not_complete_the_order_of_a_later_cycle(desk):
    write, key = conclude(desk), uuid4().hex
    case = write.path.removesuffix("/conclusion")
    desk.post(OFFICER, write.path, APPROVAL)
    desk.post(OFFICER, write.path, APPROVAL | {"reference": "民2026-1"}, key)
    desk.post(CLERK, f"{case}/follow-up", {"holds": False, "text": "津贴没有到账。"})

    desk.post(OFFICER, write.path, APPROVAL | {"reference": "民2026-1"}, key)

    assert get_order(desk, case)["state"] == "offered"

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from uuid import UUID, uuid4

import pytest

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.registry.queries.accounts import ListUndelivered
from contracts.vocabulary import DeliveryChannel, Role
from services.registry.messaging import contact_queries
from services.registry.messaging import sender as delivery
from services.registry.messaging.delivery import contact_repository
from services.registry.messaging.delivery.contact_repository import Contact
from services.registry.messaging.delivery.message import TemplateMessage
from services.registry.messaging.delivery.settings import read
from tests.integration.registry.delivering import configure, forget_settings
from tests.integration.registry.messaging.test_deliveries import let_time_pass, set_the_clock
from tests.integration.registry.messaging.test_notices import NUMBER, a_notice, hear
from tests.support.messages import rows
from tests.support.tencent import UNKNOWN_USER, TencentServer, tencent_server

WECHAT, WECOM = DeliveryChannel.WECHAT, DeliveryChannel.WECOM
SOMEBODY = UUID(int=5)
OPERATOR = Principal(subject="an operator", roles=frozenset({Role.OPERATOR}))
NOBODY = Principal(subject="a clerk", roles=frozenset({Role.CLERK}))


@pytest.fixture
def tencent(monkeypatch: pytest.MonkeyPatch) -> Iterator[TencentServer]:
    """Serve WeChat and WeCom, and let this process have accounts with them."""
    with tencent_server() as server:
        configure(monkeypatch, server.variables | {"QIAOTOU_PUBLIC_URL": "https://q.example/"})
        yield server
    monkeypatch.undo()
    forget_settings()


@pytest.fixture(autouse=True)
def _by_day(database):
    set_the_clock(database, 12)


def link(database: Database, channel: DeliveryChannel, address: str) -> None:
    with database.engine.begin() as connection:
        contact_repository.save(connection, Contact(SOMEBODY, channel, address))


def tell(database: Database, *channels: DeliveryChannel, mandatory: bool = False) -> None:
    hear(database, a_notice(person_id=SOMEBODY, channels=channels, mandatory=mandatory))
    for channel in channels:
        delivery.send_due(database, channel)


def outcomes(database: Database) -> list[tuple[str, str, str]]:
    return [
        tuple(row)
        for row in rows(database, "SELECT channel, state, reason FROM delivery ORDER BY channel DESC")
    ]


def test_wechat_fills_every_field_of_the_template_and_leads_to_the_case(
    database: Database, tencent: TencentServer
) -> None:
    """WeChat, 模板消息: an empty field is refused with 47003."""
    link(database, WECHAT, "oABC")
    tell(database, WECHAT)
    (message,) = tencent.sent
    assert message["touser"] == "oABC"
    assert (message["template_id"], message["url"]) == ("ANSWERED", "https://q.example/cases/1")
    values = {name: each["value"] for name, each in message["data"].items()}
    assert (values["character_string1"], values["phrase4"]) == (NUMBER, "已处理")
    assert values["time3"].endswith("日 12:00")
    assert "oABC" not in repr(rows(database, "SELECT * FROM delivery, contact"))


def test_wecom_sends_the_text_once_however_often_it_is_asked_to(
    database: Database, tencent: TencentServer
) -> None:
    link(database, WECOM, "zhangsan")
    tell(database, WECOM)
    (message,) = tencent.sent
    assert (message["touser"], message["agentid"]) == ("zhangsan", 1000002)
    assert message["text"]["content"].endswith("\nhttps://q.example/cases/1")
    assert message["enable_duplicate_check"] == 1


@pytest.mark.parametrize("channel", [WECHAT, WECOM])
def test_a_token_is_kept_and_replaced_once_it_has_ended(
    database: Database, tencent: TencentServer, channel: DeliveryChannel
) -> None:
    link(database, channel, "somebody")
    tell(database, channel)
    tell(database, channel)
    assert tencent.token_requests == 1
    tencent.end_tokens()
    tell(database, channel)
    assert {state for _, state, _ in outcomes(database)} == {"accepted"}


@pytest.mark.parametrize("behaviour", ["lose the answer", "hang up"])
@pytest.mark.parametrize("channel", [WECHAT, WECOM])
def test_without_an_answer_nobody_knows_and_nothing_is_sent_again(
    database: Database, tencent: TencentServer, channel: DeliveryChannel, behaviour: str
) -> None:
    tencent.behaviour = behaviour
    link(database, channel, "somebody")
    tell(database, channel)
    tencent.behaviour = "accept"
    let_time_pass(database, seconds=3600)
    delivery.send_due(database, channel)
    assert outcomes(database) == [(channel.value, "unknown", "no_answer")]
    assert len(tencent.sent) == (behaviour == "lose the answer")


@pytest.mark.parametrize(
    ("code", "state"),
    [
        ("-1", "waiting"),
        ("45009", "waiting"),
        # Another process has asked for a newer token, twice.
        ("40001", "waiting"),
        ("43004", "failed"),
        ("40003", "failed"),
    ],
)
def test_a_refusal_is_final_unless_the_vendor_is_busy(
    database: Database, tencent: TencentServer, code: str, state: str
) -> None:
    tencent.behaviour = code
    link(database, WECHAT, "oABC")
    tell(database, WECHAT)
    assert outcomes(database) == [("wechat", state, f"errcode_{code}")]


def test_what_is_mandatory_goes_by_the_next_channel_after_a_failure_and_nothing_else_does(
    database: Database, tencent: TencentServer
) -> None:
    tencent.behaviour = "40003"
    link(database, WECHAT, "oABC")
    link(database, WECOM, "zhangsan")
    tell(database, WECHAT, WECOM, mandatory=False)
    assert outcomes(database) == [("wechat", "failed", "errcode_40003")]
    hear(database, a_notice(person_id=SOMEBODY, channels=(WECHAT, WECOM), mandatory=True))
    delivery.send_due(database, WECHAT)
    tencent.behaviour = "accept"
    delivery.send_due(database, WECOM)
    assert [message["touser"] for message in tencent.sent] == ["zhangsan"]


@pytest.mark.parametrize(("code", "waits"), [("43004", "wecom"), ("-1", "wechat")])
def test_what_fails_in_the_evening_is_not_tried_again_at_night(
    database: Database, tencent: TencentServer, code: str, waits: str
) -> None:
    set_the_clock(database, 20)
    tencent.behaviour = code
    link(database, WECHAT, "oABC")
    link(database, WECOM, "zhangsan")
    hear(database, a_notice(person_id=SOMEBODY, channels=(WECHAT, WECOM), mandatory=True))
    delivery.send_due(database, WECHAT)
    set_the_clock(database, 22)
    let_time_pass(database, seconds=7200)
    assert delivery.send_due(database, DeliveryChannel(waits)) == 0
    set_the_clock(database, 24 + 8)
    assert delivery.send_due(database, DeliveryChannel(waits)) == 1


def test_requests_under_way_share_one_new_token(tencent):
    client = delivery.get_clients()[TemplateMessage]
    message = TemplateMessage(open_id="oABC", template="case.answered", number=NUMBER, link="", at="12:00")
    with ThreadPoolExecutor(16) as threads:
        found = set(threads.map(lambda _: client.send(uuid4(), message).state, range(16)))
    assert (found, tencent.token_requests) == ({"accepted"}, 1)


def test_somebody_whom_wecom_does_not_know_has_not_been_told(
    database: Database, tencent: TencentServer
) -> None:
    link(database, WECOM, UNKNOWN_USER)
    tell(database, WECOM)
    assert outcomes(database) == [("wecom", "failed", "invaliduser")]


def test_operators_see_the_vendors_reason_how_often_and_the_latest_case(
    database: Database, tencent: TencentServer
) -> None:
    tencent.behaviour = "43004"
    link(database, WECHAT, "oABC")
    tell(database, WECHAT)
    tell(database, WECHAT)
    link(database, WECOM, "zhangsan")
    hear(database, a_notice(person_id=SOMEBODY, channels=(WECOM,), template="daily", number="3"))
    delivery.send_due(database, WECOM)
    query = ListUndelivered()
    found, daily = contact_queries.list_undelivered(database, OPERATOR, query).items
    assert (daily.channel, daily.case_number) == (WECOM, None)
    assert (found.channel, found.state, found.reason, found.count) == (WECHAT, "failed", "errcode_43004", 2)
    assert found.case_number == NUMBER
    with pytest.raises(Forbidden):
        contact_queries.list_undelivered(database, NOBODY, query)


def test_whoever_does_not_follow_the_account_gets_even_optional_news_by_the_next_channel(database, tencent):
    """WeChat, 全局返回码: 43004 需要接收者关注."""
    tencent.is_followed = False
    link(database, WECHAT, "oABC")
    link(database, WECOM, "zhangsan")
    tell(database, WECHAT, WECOM, mandatory=False)
    assert outcomes(database) == [("wecom", "accepted", ""), ("wechat", "failed", "errcode_43004")]


def wechat_with(tencent, templates):
    return delivery.build_clients(read(tencent.variables | {"QIAOTOU_WECHAT_TEMPLATES": templates}))[
        TemplateMessage
    ]


def test_doctor_does_not_end_the_token_with_which_registry_sends(database, tencent):
    """WeChat, api_getstableaccesstoken: unlike `token`, `stable_token` leaves the present one valid."""
    link(database, WECHAT, "oABC")
    tell(database, WECHAT)
    assert wechat_with(tencent, "case.answered=ANSWERED:character_string1").find_problem() == ""
    tell(database, WECHAT)
    assert (len(tencent.sent), tencent.token_requests) == (2, 2)


def test_doctor_names_the_fields_that_stay_empty_and_the_templates_that_do_not_exist(tencent):
    """WeChat, api_getalltemplates."""
    found = wechat_with(tencent, "case.answered=WITH_CHOICE:thing1,daily=GONE:thing1").find_problem()
    assert "cannot fill: const2, time3" in found
    assert "no template GONE for daily" in found
    client = wechat_with(tencent, "case.answered=WITH_CHOICE:const2=已处理")
    assert "cannot fill: time3" in client.find_problem()

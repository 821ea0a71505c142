from collections.abc import Iterator
from uuid import uuid4

import pytest
from prometheus_client import REGISTRY

from chassis.data.engine import Database
from services.registry.messaging import sender as delivery
from services.registry.messaging.delivery import repository
from services.registry.messaging.delivery.message import Channel, StaffMessage
from tests.integration.registry.delivering import configure, forget_settings
from tests.integration.registry.messaging.test_deliveries import let_time_pass, set_the_clock
from tests.integration.registry.messaging.test_notices import a_notice, hear
from tests.integration.registry.messaging.test_wechat_and_wecom import SOMEBODY, WECHAT, WECOM, link, outcomes
from tests.support.tencent import TencentServer, tencent_server

ADDRESS_NOT_ALLOWED = 40164


@pytest.fixture
def vendors(database: Database, monkeypatch: pytest.MonkeyPatch) -> Iterator[dict[Channel, TencentServer]]:
    """Serve WeChat and WeCom separately, with somebody who has linked both."""
    with tencent_server() as wechat, tencent_server() as wecom:
        endpoint = "QIAOTOU_WECOM_ENDPOINT"
        configure(monkeypatch, wechat.variables | {endpoint: wecom.variables[endpoint]})
        set_the_clock(database, 12)
        link(database, WECHAT, "oABC")
        link(database, WECOM, "zhangsan")
        yield {WECHAT: wechat, WECOM: wecom}
    monkeypatch.undo()
    forget_settings()


def tell(database: Database, *channels: Channel, urgent: bool = True) -> None:
    hear(database, a_notice(person_id=SOMEBODY, channels=channels, mandatory=True, urgent=urgent))


def work(database: Database, *channels: Channel, after_s: int = 0) -> None:
    let_time_pass(database, seconds=after_s)
    delivery.mark_overdue(database)
    for channel in channels:
        delivery.send_due(database, channel)


def failing(database: Database, channel: Channel) -> tuple[float | None, ...]:
    """Return the gauges of waiting, lost and urgent messages."""
    delivery.measure_failures(database)
    labels = {"channel": channel.value}
    return (
        REGISTRY.get_sample_value("qiaotou_deliveries_failing", labels | {"state": "waiting"}),
        REGISTRY.get_sample_value("qiaotou_deliveries_failing", labels | {"state": "lost"}),
        REGISTRY.get_sample_value("qiaotou_urgent_deliveries_failing", labels),
    )


@pytest.mark.parametrize("fault", ["no token", "-1", "hang up", "hangs", "queue", "unknown"])
def test_an_urgent_message_that_is_held_up_arrives_by_another_channel_and_counts_after_a_minute(
    database, vendors, fault
):
    tell(database, WECHAT, WECOM)
    if fault == "hangs":
        with database.autocommitting() as connection:
            repository.claim(connection, WECHAT, unsent=True)
    elif fault == "unknown":
        with database.autocommitting() as connection:
            connection.exec_driver_sql(
                "UPDATE delivery SET state = 'unknown', next_at = NULL WHERE channel = 'wechat'"
            )
    elif fault != "queue":
        vendors[WECHAT].token_error = ADDRESS_NOT_ALLOWED if fault == "no token" else 0
        vendors[WECHAT].behaviour = fault
        work(database, WECHAT)
    work(database, WECOM, after_s=45)
    assert (len(vendors[WECOM].sent), failing(database, WECHAT)[2]) == (1, 0)
    work(database, WECOM, after_s=15)
    assert (len(vendors[WECOM].sent), failing(database, WECHAT)[2]) == (1, 1)


@pytest.mark.parametrize(("urgent", "behaviour", "sent"), [(True, "accept", 1), (False, "-1", 0)])
def test_only_an_urgent_message_goes_to_all_channels(database, vendors, urgent, behaviour, sent):
    vendors[WECHAT].behaviour = behaviour
    tell(database, WECHAT, WECOM, urgent=urgent)
    work(database, WECHAT)
    work(database, WECOM, after_s=600)
    assert len(vendors[WECOM].sent) == sent


@pytest.mark.parametrize(("minutes", "sent"), [(1, 1), (16, 0)])
def test_channels_try_each_minute_until_a_quarter_of_an_hour_after_one_has_accepted(
    database, vendors, minutes, sent
):
    vendors[WECHAT].behaviour, vendors[WECOM].behaviour = "43117", "-1"
    tell(database, WECHAT, WECOM)
    for _ in range(8):
        work(database, WECHAT, WECOM, after_s=180)
    vendors[WECHAT].behaviour = vendors[WECOM].behaviour = "accept"
    work(database, WECHAT, after_s=60)
    work(database, WECOM, after_s=60 * minutes)
    assert (len(vendors[WECHAT].sent), len(vendors[WECOM].sent)) == (1, sent)


@pytest.mark.parametrize("behaviour", ["lose the answer", "hang up"])
@pytest.mark.parametrize("channel", [WECHAT, WECOM])
def test_an_urgent_message_without_an_answer_is_retried_and_arrives_once(
    database, vendors, channel, behaviour
):
    vendors[channel].behaviour = behaviour
    tell(database, channel)
    work(database, channel)
    vendors[channel].behaviour = "accept"
    work(database, channel, after_s=5)
    assert (outcomes(database), len(vendors[channel].sent)) == ([(channel.value, "accepted", "")], 1)


def test_retries_without_an_answer_end_before_wechat_forgets_the_message(database, vendors):
    vendors[WECHAT].behaviour = "lose the answer"
    tell(database, WECHAT)
    for _ in range(5):
        work(database, WECHAT, after_s=60)
    assert outcomes(database) == [("wechat", "unknown", "no_answer")]


def test_wecom_drops_a_retry_and_not_a_second_alarm_in_the_same_words(vendors):
    alarm, first = StaffMessage(user_id="zhangsan", text="请马上上门", link=""), uuid4()
    for delivery_id in (first, first, uuid4()):
        delivery.get_clients()[StaffMessage].send(delivery_id, alarm)
    assert len(vendors[WECOM].sent) == 2


def test_failures_are_counted_until_the_channel_accepts_a_message(database, vendors):
    for behaviour in ("43004", "43004", "-1"):
        vendors[WECHAT].behaviour = behaviour
        tell(database, WECHAT, urgent=False)
        work(database, WECHAT)
    assert (failing(database, WECHAT), failing(database, WECOM)) == ((1, 2, 0), (0, 0, 0))
    vendors[WECHAT].behaviour = "accept"
    work(database, WECHAT, after_s=5)
    assert failing(database, WECHAT) == (0, 0, 0)


def test_a_refused_urgent_message_is_counted_at_once_and_for_half_an_hour(database, vendors):
    vendors[WECHAT].behaviour = "43004"
    tell(database, WECHAT)
    work(database, WECHAT)
    assert failing(database, WECHAT) == (0, 1, 1)
    let_time_pass(database, seconds=1801)
    assert failing(database, WECHAT) == (0, 0, 0)

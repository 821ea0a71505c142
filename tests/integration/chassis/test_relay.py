"""The relay: one leader a database, nothing lost, nobody held up by somebody else's queue."""

import signal
import threading
from collections.abc import Sequence
from typing import Any
from uuid import uuid4

import msgspec
import psycopg
import pytest

from chassis import relay as relay_module
from chassis.bus.publisher import Message, Published, Publisher
from chassis.context import Context
from chassis.data.engine import Database
from chassis.relay import _LOCK_KEY
from contracts import naming
from tests.support.toy.cell import ToyCell, a_thing, to
from tests.support.toy.process import Process, eventually
from tests.support.toy.service import Bump
from tools.fault.proxy import Proxy, run_proxy

pytestmark = pytest.mark.slow

ASKED = Context(correlation_id="a test")
NO_TAG = 10**9
COUNTED = (
    "qiaotou_outbox_unsent_messages",
    "qiaotou_outbox_oldest_seconds",
    "qiaotou_relay_held_destinations",
)


def tell(toy: ToyCell, thing: Any, numbers: range) -> None:
    """Put events in the toy's outbox, as its commands would."""
    database = Database(toy.database_url, source=toy.name)
    with database.writing(ASKED) as uow:
        for n in numbers:
            uow.outbox.event(payload(toy, thing, n), subject=str(thing), sequence=n, ordering_key=str(thing))
    database.close()


def payload(toy: ToyCell, thing: Any, n: int) -> Any:
    fields = [("id", str), ("n", int)]
    made = msgspec.defstruct("Bumped", fields, namespace={"type": f"{toy.name}.thing.bumped.v1"})
    return made(str(thing), n)


def tell_of_nowhere(toy: ToyCell) -> str:
    """Put an order in the outbox for a department that has no queue; return its code."""
    code = f"X{uuid4().hex[:6]}"
    database = Database(toy.database_url, source=toy.name)
    with database.writing(ASKED) as uow:
        offered = payload(toy, a_thing(), 1)
        uow.outbox.to_department(offered, department=code, subject="o", sequence=1, ordering_key="k")
    database.close()
    return code


def unsent(toy: ToyCell, destination: str = "events") -> int:
    query = "SELECT FROM outbox WHERE sent_at IS NULL AND destination = %s"
    return len(toy.rows(query, destination))


def leads(relay: Process) -> bool:
    return relay.metric("qiaotou_relay_leader") == 1


def test_two_relays_have_one_leader_and_the_other_takes_over(own_toy: ToyCell) -> None:
    """Seen failing: with SELECT true for the relay's lock: both lead."""
    first = own_toy.start_relay().wait_until_healthy()
    eventually(lambda: leads(first))
    second = own_toy.start_relay().wait_until_healthy()
    assert not leads(second)
    first.kill()
    eventually(lambda: leads(second), within_s=30)
    tell(own_toy, a_thing(), range(1, 4))
    eventually(lambda: unsent(own_toy) == 0)
    assert second.stop() == 0


def test_a_leader_that_lost_its_broker_leaves_the_lead_to_another(
    own_toy: ToyCell, amqp_proxy: Proxy
) -> None:
    """And it counts meanwhile: else it still tells of what has been settled since.

    Seen failing: with the leader's connection and its lock kept when the broker is lost: nobody leads.
    """
    tell_of_nowhere(own_toy)
    first = own_toy.start_relay(amqp_url=amqp_proxy.url).wait_until_healthy()
    eventually(lambda: leads(first))
    eventually(lambda: first.series("qiaotou_outbox_unsent_messages") == [1])
    second = own_toy.start_relay().wait_until_healthy()
    amqp_proxy.refuse()
    eventually(lambda: leads(second), within_s=30)
    assert not leads(first)
    assert first.health()[0] == 503
    own_toy.rows("DELETE FROM outbox RETURNING 1")
    eventually(lambda: first.series("qiaotou_outbox_unsent_messages") == [0])
    assert first.health()[0] == 503
    amqp_proxy.restore()
    first.wait_until_healthy()


def test_where_a_dead_session_holds_the_lock_the_relay_that_waits_says_so(own_toy: ToyCell) -> None:
    """Seen failing: with the leader alone measuring: no series, and neither alert can fire."""
    with psycopg.connect(own_toy.database_url, autocommit=True) as dead:
        dead.execute("SELECT pg_advisory_lock(%s)", [_LOCK_KEY])
        relay = own_toy.start_relay().wait_until_healthy()
        assert relay.series("qiaotou_relay_leader") == [0]
        tell(own_toy, a_thing(), range(1, 4))
        eventually(lambda: relay.series("qiaotou_outbox_unsent_messages") == [3])
        eventually(lambda: relay.metric("qiaotou_outbox_oldest_seconds") > 1)
    eventually(lambda: unsent(own_toy) == 0)
    assert leads(relay)
    eventually(lambda: relay.series("qiaotou_outbox_unsent_messages") == [0])


def test_a_relay_that_lost_its_database_tells_nothing_of_it(own_toy: ToyCell) -> None:
    """Seen failing: with the gauges kept: an outbox that was full stays so, whatever becomes of it."""
    tell_of_nowhere(own_toy)
    with run_proxy(own_toy.database_url) as proxy:
        relay = own_toy.start_relay(QIAOTOU_DATABASES=f"{own_toy.name}={proxy.url}").wait_until_healthy()
        eventually(lambda: all(map(relay.series, COUNTED)))
        proxy.refuse()
        eventually(lambda: not any(map(relay.series, COUNTED)))
        assert relay.series("qiaotou_relay_leader") == [0]
        proxy.restore()
        eventually(lambda: all(map(relay.series, COUNTED)))
        relay.kill()


def test_a_relay_killed_between_confirm_and_mark_costs_duplicates_that_nobody_hears(
    own_toy: ToyCell,
) -> None:
    """Seen failing: with repeats applied as if they were new in `Inbox.select_ready`: they are parked."""
    thing = a_thing()
    tell(own_toy, thing, range(1, 11))
    process = own_toy.start().wait_until_healthy()
    dying = own_toy.start_relay(entry=("-m", "tests.support.toy.dying_relay"))
    assert dying.wait(20) == 42
    own_toy.wait_until_heard(thing, list(range(1, 11)))
    assert unsent(own_toy) == 10
    tell(own_toy, thing, range(11, 13))
    own_toy.start_relay()
    eventually(lambda: unsent(own_toy) == 0)
    own_toy.wait_until_heard(thing, list(range(1, 13)))
    assert own_toy.parked() == {}
    eventually(lambda: process.metric("qiaotou_inbox_duplicates_total") == 10)


def test_a_missing_queue_holds_up_its_own_messages_alone(own_toy: ToyCell) -> None:
    thing, code = a_thing(), tell_of_nowhere(own_toy)
    relay = own_toy.start_relay().wait_until_healthy()
    eventually(lambda: relay.metric("qiaotou_relay_held_destinations") == 1)
    tell(own_toy, thing, range(1, 21))
    eventually(lambda: unsent(own_toy) == 0, within_s=30)
    queue = naming.name_department_queue(code)
    assert unsent(own_toy, queue) == 1
    assert relay.metric("qiaotou_outbox_unsent_messages") == 1
    with own_toy.channel() as channel:
        channel.queue_declare(queue, durable=True, auto_delete=False)
        channel.queue_bind(queue, naming.DEPARTMENTS_EXCHANGE, code)
        eventually(lambda: unsent(own_toy, queue) == 0, within_s=60)
        assert channel.queue_declare(queue, passive=True).message_count == 1
        channel.queue_delete(queue)


def test_a_full_queue_holds_up_its_own_messages_alone(own_toy: ToyCell) -> None:
    code = f"X{uuid4().hex[:6]}"
    queue = naming.name_department_queue(code)
    with own_toy.channel() as channel:
        full = {"x-max-length": 1, "x-overflow": "reject-publish"}
        channel.queue_declare(queue, durable=True, auto_delete=False, arguments=full)
        channel.queue_bind(queue, naming.DEPARTMENTS_EXCHANGE, code)
        database = Database(own_toy.database_url, source=own_toy.name)
        for n in (1, 2, 3):
            with database.writing(ASKED) as uow:
                offered = payload(own_toy, a_thing(), n)
                uow.outbox.to_department(offered, department=code, subject="o", sequence=n, ordering_key="k")
        database.close()
        tell(own_toy, a_thing(), range(1, 21))
        own_toy.start_relay().wait_until_healthy()
        eventually(lambda: unsent(own_toy) == 0, within_s=30)
        assert unsent(own_toy, queue) == 2
        channel.queue_delete(queue)


class DeafFor(Publisher):
    """A publisher whose broker never says anything about one destination's messages."""

    deaf_key = ""

    def publish_all(self, messages: Sequence[Message], *, within_s: float = 0.5) -> Published:
        return super().publish_all(messages, within_s=within_s)

    def _send(self, message: Message) -> None:
        if message.routing_key == self.deaf_key:
            self._outstanding[NO_TAG + len(self._outstanding)] = message.id
        else:
            super()._send(message)


def test_a_queue_that_confirms_nothing_holds_up_its_own_messages_alone(
    own_toy: ToyCell, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Seen failing: with nothing held where nothing was confirmed: the same 500 rows are read for ever."""
    code = f"X{uuid4().hex[:6]}"
    queue = naming.name_department_queue(code)
    monkeypatch.setattr(DeafFor, "deaf_key", code)
    monkeypatch.setattr(relay_module, "Publisher", DeafFor)
    own_toy.rows(
        "INSERT INTO outbox (id, exchange, routing_key, destination, ordering_key, type, body) "
        "SELECT gen_random_uuid(), %s, %s, %s, 'k', 't', '' FROM generate_series(1, 600) RETURNING 1",
        naming.DEPARTMENTS_EXCHANGE, code, queue,
    )  # fmt: skip
    tell(own_toy, a_thing(), range(1, 21))
    stopping = threading.Event()
    relay = relay_module.DatabaseRelay(own_toy.name, own_toy.database_url, own_toy.amqp_url, stopping)
    relay.start()
    try:
        eventually(lambda: unsent(own_toy) == 0, within_s=60)
        assert unsent(own_toy, queue) == 600
    finally:
        stopping.set()
        relay.join(60)


def test_a_message_without_an_ordering_key_is_not_published(own_toy: ToyCell) -> None:
    publisher = Publisher(own_toy.amqp_url)
    exchange = naming.name_inbox_exchange(own_toy.name)
    with pytest.raises(ValueError, match="ordering key"):
        publisher.publish_all([Message("m1", exchange, "t", "", "t", b"{}")])
    publisher.close()
    assert own_toy.depth() == 0


def test_a_row_that_no_relay_can_send_is_seen_and_does_not_end_the_relay(own_toy: ToyCell) -> None:
    own_toy.rows(
        "INSERT INTO outbox (id, exchange, routing_key, destination, ordering_key, type, body) VALUES "
        "(gen_random_uuid(), 'qiaotou.events', 't', 'events', '', 't', '') RETURNING 1"
    )
    relay = own_toy.start_relay()
    eventually(lambda: relay.health()[0] == 503)
    own_toy.rows("DELETE FROM outbox RETURNING 1")
    relay.wait_until_healthy()
    thing = a_thing()
    tell(own_toy, thing, range(1, 4))
    eventually(lambda: unsent(own_toy) == 0)


def test_a_thousand_messages_are_sent_in_a_moment_and_in_order(own_toy: ToyCell) -> None:
    thing = a_thing()
    tell(own_toy, thing, range(1, 1001))
    own_toy.start_relay()
    own_toy.start()
    own_toy.wait_until_heard(thing, list(range(1, 1001)), within_s=60)
    assert own_toy.parked() == {}


def test_a_relay_told_to_stop_stops_at_once_and_leaves_nothing_twice(own_toy: ToyCell) -> None:
    process = own_toy.start().wait_until_healthy()
    thing, stop = a_thing(), threading.Event()
    last = [0]

    def keep_telling() -> None:
        while not stop.is_set():
            last[0] += 1
            own_toy.client.call(to(own_toy.name, Bump(command_id=uuid4(), id=thing)), context=ASKED)

    telling = threading.Thread(target=keep_telling)
    telling.start()
    try:
        for _ in range(3):
            relay = own_toy.start_relay().wait_until_healthy()
            eventually(lambda: leads(relay))  # noqa: B023 - asked within the round
            relay.signal(signal.SIGTERM)
            assert relay.wait(5) == 0
    finally:
        stop.set()
        telling.join(10)
    own_toy.start_relay()
    own_toy.wait_until_heard(thing, list(range(1, last[0] + 1)))
    assert process.metric("qiaotou_inbox_duplicates_total") == 0

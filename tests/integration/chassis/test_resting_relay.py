"""A relay that rests still sends every message."""

import threading
from contextlib import contextmanager

from chassis import relay as relay_module
from chassis.data.outbox_signal import OutboxListener, OutboxSignal
from tests.integration.chassis.test_relay import tell, unsent
from tests.support.toy.cell import a_thing
from tests.support.toy.process import eventually


@contextmanager
def resting_relay(toy, monkeypatch, *, looks_every_s):
    """Run a relay that rests as soon as it finds nothing."""
    monkeypatch.setattr(relay_module, "_RESTS_AFTER_S", 0.0)
    monkeypatch.setattr(relay_module, "_RESTING_POLL_S", looks_every_s)
    resting, stopping, wait = threading.Event(), threading.Event(), OutboxListener.wait
    monkeypatch.setattr(OutboxListener, "wait", lambda *given: resting.set() or wait(*given))
    relay = relay_module.DatabaseRelay(toy.name, toy.database_url, toy.amqp_url, stopping)
    relay.start()
    try:
        assert resting.wait(60)
        yield
    finally:
        stopping.set()
        relay.join(10)
    assert not relay.is_alive()


def test_a_resting_relay_is_woken_by_a_message(own_toy, monkeypatch):
    with resting_relay(own_toy, monkeypatch, looks_every_s=3600):
        tell(own_toy, a_thing(), range(1, 3))
        eventually(lambda: unsent(own_toy) == 0, within_s=20)


def test_a_resting_relay_finds_the_messages_of_a_release_that_does_not_wake_it(own_toy, monkeypatch):
    monkeypatch.setattr(OutboxSignal, "send", lambda *_: None)
    with resting_relay(own_toy, monkeypatch, looks_every_s=0.5):
        tell(own_toy, a_thing(), range(1, 3))
        eventually(lambda: unsent(own_toy) == 0, within_s=20)

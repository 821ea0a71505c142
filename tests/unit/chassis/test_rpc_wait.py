"""Callers measure how long they wait for each service."""

import time

import pytest
from prometheus_client import REGISTRY

from chassis.context import Context
from chassis.rpc_client import NoAnswer, RpcClient


def test_the_wait_for_a_stalled_service_is_counted(monkeypatch):
    def stall(*_):
        time.sleep(0.05)
        raise NoAnswer

    client = RpcClient("")
    monkeypatch.setattr(client, "_send", stall)
    with pytest.raises(NoAnswer):
        client._send_through_breaker("stalled", [("", b"")], Context(correlation_id="1"), 1)
    assert REGISTRY.get_sample_value("qiaotou_rpc_wait_seconds_sum", {"service": "stalled"}) >= 0.05

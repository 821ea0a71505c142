"""Lets this process send by servers of the test."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from services.registry.accounts.codes.sink import get_sink
from services.registry.messaging import sender
from services.registry.messaging.delivery.settings import get_delivery_settings
from tests.support.mailbox import Mailbox, mailbox
from tests.support.tls import certificate


def forget_settings() -> None:
    for cached in (get_delivery_settings, sender.get_clients, get_sink):
        cached.cache_clear()


def configure(monkeypatch: pytest.MonkeyPatch, variables: dict[str, str]) -> None:
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    forget_settings()


@pytest.fixture(params=[False, True], ids=["tls", "starttls"])
def box(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> Iterator[Mailbox]:
    """Serve a mail server, and let this process send by it."""
    file = certificate(tmp_path, "127.0.0.1")
    monkeypatch.setenv("SSL_CERT_FILE", str(file))
    with mailbox(file, starttls=request.param) as server:
        configure(monkeypatch, server.variables(starttls=request.param))
        yield server
    monkeypatch.undo()
    forget_settings()

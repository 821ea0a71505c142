"""The plain-kombu example of the department guide, run as a department's own user."""

import json
import os
import subprocess
import sys
from pathlib import Path

import msgspec
from qiaotou_department import Settings

from contracts import department, envelope
from tests.integration.clients.department.standing_in import CODE, Dispatch, eventually
from tools.fault.proxy import run_proxy

EXAMPLE = Path(__file__).parents[4] / "clients" / "department" / "examples" / "plain_kombu.py"


def test_the_example_signs_orders_and_reconnects(
    settings: Settings, dispatch: Dispatch, tmp_path: Path
) -> None:
    output = tmp_path / "output.txt"

    def offer_and_wait_for_the_answer() -> None:
        order_id = dispatch.offer()
        eventually(lambda: f"department.reply.accepted.v1 {order_id} signed" in output.read_text())

    with run_proxy(settings.amqp_uri) as proxy, output.open("w") as stdout:
        environment = os.environ | {"QIAOTOU_DEPARTMENT": CODE, "QIAOTOU_AMQP_URI": proxy.url}
        with subprocess.Popen([sys.executable, EXAMPLE], env=environment, stdout=stdout) as program:
            try:
                offer_and_wait_for_the_answer()
                proxy.reset()
                offer_and_wait_for_the_answer()
            finally:
                program.terminate()
    assert program.returncode == 0
    assert dispatch.depth() == 0
    reply = dispatch.heard[0]
    assert (reply.user_id, reply.delivery_mode) == (settings.user, 2)
    assert reply.message_id == json.loads(reply.body)["id"]
    event = envelope.decode(bytes(reply.body))
    (command,) = (each for each in department.FROM_DEPARTMENT if each.type == event.type)
    assert str(msgspec.json.decode(event.data, type=command).order_id) == event.subject

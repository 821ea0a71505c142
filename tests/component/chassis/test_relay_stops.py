"""The system may hand a process's signal to any of its threads."""

import os
import subprocess
import sys

RELAY = """
import signal, threading, time
from chassis import relay

def terminate():
    while not any(each.name == "relay-intake" for each in threading.enumerate()):
        time.sleep(0.05)
    time.sleep(2)
    signal.pthread_kill(threading.get_ident(), signal.SIGTERM)

threading.Thread(target=terminate, daemon=True).start()
relay.exit_process(relay.main())
"""


def test_the_relay_stops_when_another_thread_gets_its_signal(tmp_path):
    given = {
        "PATH": os.environ["PATH"],
        # No server has its socket there, so the relay never reaches for the broker.
        "QIAOTOU_DATABASES": f"intake=postgresql+psycopg:///intake?host={tmp_path}",
        "QIAOTOU_AMQP_URI": "memory://",
        "QIAOTOU_METRICS_PORT": "0",
    }
    ended = subprocess.run(
        [sys.executable, "-c", RELAY], check=False, env=given, capture_output=True, text=True, timeout=60
    )
    assert ended.returncode == 0, ended.stderr
    assert "relay.started" in ended.stdout + ended.stderr

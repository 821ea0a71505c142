"""A fake SMS provider that runs in its own process, can be killed, and logs the messages it accepts."""

import json
import subprocess
import sys
import time
from collections import defaultdict
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import NamedTuple
from urllib.parse import parse_qsl, urlsplit

from ops.cell import REPOSITORY
from ops.ports import LOOPBACK, pick_free

# About what a request over the internet takes.
_ANSWER_S = 0.05
_DELIVERED = 3


class AcceptedSms(NamedTuple):
    """A text message, and its arrival time in epoch seconds."""

    key: str
    phone: str
    template: str
    at: float


class SmsSink:
    """Starts and kills the fake provider, which logs each message as a line of the file `journal`."""

    def __init__(self, journal: Path) -> None:
        self._journal, self._port = journal, pick_free()
        journal.write_text("", encoding="utf-8")
        self.start()

    def start(self) -> None:
        """Start the provider's process."""
        command = [sys.executable, "-m", "tests.support.sms_sink", str(self._port), str(self._journal)]
        self._process = subprocess.Popen(command, cwd=REPOSITORY, stderr=subprocess.DEVNULL)

    def close(self) -> None:
        """Kill the provider's process immediately."""
        self._process.kill()
        self._process.wait()

    def variables(self) -> dict[str, str]:
        """Return the environment variables that make a district send announcements through this provider."""
        texts = ("made", "over", "danger", "danger_over")
        return {
            **{
                f"QIAOTOU_SMS_{each}": "any"
                for each in ("ACCESS_KEY_ID", "ACCESS_KEY_SECRET", "SIGN_NAME", "CODE_TEMPLATE")
            },
            "QIAOTOU_SMS_ENDPOINT": f"http://{LOOPBACK}:{self._port}",
            "QIAOTOU_SMS_TEMPLATES": ",".join(f"announcement.{each}={each}" for each in texts),
        }

    def accepted(self) -> list[AcceptedSms]:
        """Return every message so far."""
        return _read_journal(self._journal)


def _read_journal(journal: Path) -> list[AcceptedSms]:
    return [AcceptedSms(*json.loads(line)) for line in journal.read_text("utf-8").split("\n")[:-1]]


class _Server(ThreadingHTTPServer):
    """The HTTP server of the fake SMS provider."""

    request_queue_size = 256

    def __init__(self, port: int, journal: Path) -> None:
        self.keys: dict[str, list[str]] = defaultdict(list)
        for each in _read_journal(journal):
            self.keys[each.phone].append(each.key)
        self.journal = journal.open("ab", buffering=0)
        super().__init__((LOOPBACK, port), _Handler)


class _Handler(BaseHTTPRequestHandler):
    """Handles the requests to the fake SMS provider."""

    server: _Server

    def do_POST(self) -> None:
        """Accept a message, or list the messages sent to a phone number."""
        given = dict(parse_qsl(urlsplit(self.path).query))
        if self.headers["x-acs-action"] == "SendSms":
            for phone in given["PhoneNumbers"].split(","):
                message = AcceptedSms(given["OutId"], phone, given["TemplateCode"], time.time())
                self.server.journal.write(f"{json.dumps(message)}\n".encode())
                self.server.keys[phone].append(message.key)
        known = [
            {"OutId": key, "SendStatus": _DELIVERED} for key in self.server.keys[given.get("PhoneNumber", "")]
        ]
        time.sleep(_ANSWER_S)
        self.send_response_only(HTTPStatus.OK)
        self.end_headers()
        self.wfile.write(
            json.dumps({"Code": "OK", "SmsSendDetailDTOs": {"SmsSendDetailDTO": known}}).encode()
        )


if __name__ == "__main__":
    _Server(int(sys.argv[1]), Path(sys.argv[2])).serve_forever()

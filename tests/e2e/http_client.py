"""An HTTP client that treats a busy system as the API's guide tells every client to."""

import os
import time
from typing import Any
from urllib.parse import urlsplit

import requests

TIMEOUT_S = 60
# `unavailable` and `unknown_outcome`: the same request is sent again, with the same Idempotency-Key.
_BUSY = (503, 504)
_MOST_ATTEMPTS = 10
# The gateway closes a connection after 30 idle seconds, which can cross a request on its way.
_MAX_IDLE_S = 20


class Client(requests.Session):
    """Repeats a request that the system was too busy for, and prints each repetition."""

    def __init__(self) -> None:
        super().__init__()
        # Looking for proxies in the environment takes longer than most answers.
        self.trust_env = False
        self.verify = os.environ.get("REQUESTS_CA_BUNDLE") or True
        self._used_at = time.monotonic()

    def send(self, request: requests.PreparedRequest, **options: Any) -> requests.Response:
        options["timeout"] = options.get("timeout") or TIMEOUT_S
        if time.monotonic() - self._used_at > _MAX_IDLE_S:
            self.close()
        self._used_at = time.monotonic()
        for _ in range(_MOST_ATTEMPTS - 1):
            answer = super().send(request, **options)
            if answer.status_code not in _BUSY:
                return answer
            print(f"Repeated after {answer.status_code}: {request.method} {urlsplit(answer.url).path}")
            time.sleep(int(answer.headers.get("Retry-After", 1)))
        return super().send(request, **options)


def get(url: str, **options: Any) -> requests.Response:
    """Send a GET without cookies."""
    with Client() as client:
        return client.get(url, **options)


def post(url: str, **options: Any) -> requests.Response:
    """Send a POST without cookies."""
    with Client() as client:
        return client.post(url, **options)

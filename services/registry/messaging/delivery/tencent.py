"""An HTTPS client for the APIs of WeChat and WeCom, which share their conventions.

An access token is valid for two hours. Both give the present one to whoever asks again, so that several
programs can share an account. Sources: developers.weixin.qq.com, document api_getstableaccesstoken;
developer.work.weixin.qq.com, documents 91039 (token) and 90455 (error codes).
"""

import json
import threading
import time
from http import HTTPStatus
from typing import Any, NamedTuple
from urllib.parse import urlencode

from services.registry.messaging.delivery import https
from services.registry.messaging.delivery.message import Outcome, State

# A token is renewed this much before it ends.
_MARGIN_S = 300.0
_RENEWAL_S = 10.0
_OK = 0
# 40001, 40014: invalid, which also means that there is a newer one; 42001: expired.
_TOKEN_ENDED = (40001, 40014, 42001)
# The request was not carried out and may be repeated. -1: busy; 45009, 45011, 45033: too many requests.
# WeChat's 43117 is temporary too.
_AGAIN = (-1, 43117, 45009, 45011, 45033)


class Account(NamedTuple):
    """The vendor's endpoint, and the path and query or body that fetch an access token."""

    endpoint: str
    token_path: str
    token_query: dict[str, str]
    token_body: dict[str, str] | None = None


class Tencent:
    """Sends requests with an access token, which it renews on expiry."""

    def __init__(self, account: Account) -> None:
        self._account = account
        self._token, self._valid_until = "", 0.0
        self._renewing = threading.Lock()

    def call(self, path: str, body: dict[str, Any] | None = None, **query: str) -> dict[str, Any] | Outcome:
        """Return the vendor's response, or a failure outcome if it refused or did not respond.

        A request refused for an expired token had no effect, so it is repeated with a new token.
        """
        for is_last in (False, True):
            token = self._get_token()
            if isinstance(token, Outcome):
                return token
            answer = self.ask(path, {"access_token": token, **query}, body)
            if isinstance(answer, Outcome) or answer.get("errcode", _OK) == _OK:
                return answer
            code = answer["errcode"]
            if code not in _TOKEN_ENDED or is_last:
                is_undone = code in _AGAIN or code in _TOKEN_ENDED
                return Outcome(State.WAITING if is_undone else State.FAILED, reason=f"errcode_{code}")
            if token == self._token:
                self._valid_until = 0.0
        raise AssertionError("the last request has returned")

    def ask(
        self, path: str, query: dict[str, str], body: dict[str, Any] | None = None
    ) -> dict[str, Any] | Outcome:
        """Send one request, without adding a token or retrying."""
        content = None if body is None else json.dumps(body, ensure_ascii=False).encode()
        url = f"{self._account.endpoint}{path}?{urlencode(query)}"
        answer = https.request("GET" if body is None else "POST", url, body=content)
        return https.parse_json(answer, below=HTTPStatus.MULTIPLE_CHOICES)

    def find_problem(self) -> str:
        """Fetch a new access token; return the reason for a failure, or an empty string."""
        self._valid_until = 0.0
        token = self._get_token()
        return token.reason if isinstance(token, Outcome) else ""

    def _get_token(self) -> str | Outcome:
        # Requests for tokens are limited, so only one of the requests under way asks for it.
        if not self._renewing.acquire(timeout=_RENEWAL_S):
            return Outcome(State.WAITING, reason="no_token")
        try:
            return self._token if time.monotonic() < self._valid_until else self._renew_token()
        finally:
            self._renewing.release()

    def _renew_token(self) -> str | Outcome:
        answer = self.ask(self._account.token_path, self._account.token_query, self._account.token_body)
        if isinstance(answer, Outcome):
            # Nothing has been sent yet, whatever has become of this request.
            return Outcome(State.WAITING, reason=answer.reason)
        if "access_token" not in answer:
            code = answer.get("errcode", "")
            return Outcome(State.WAITING, reason=f"errcode_{code}")
        self._token = str(answer["access_token"])
        self._valid_until = time.monotonic() + float(answer.get("expires_in", 0)) - _MARGIN_S
        return self._token

"""An identity provider that signs whatever a test wants, to show what the gateway refuses."""

import base64
import contextlib
import json
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import unquote_plus

from joserfc import jwt
from joserfc.jwk import ECKey, OctKey

from tests.support.identity_provider import CLIENT


class Issuer:
    """`claims`, `metadata` and `keys` replace what it would say; `signed_by` is the key of the next token."""

    def __init__(self) -> None:
        self.key = ECKey.generate_key("P-256", {"kid": "first"})
        self.signed_by: ECKey | OctKey = self.key
        self.algorithm = "ES256"
        self.claims: dict[str, Any] = {}
        self.metadata: dict[str, Any] = {}
        self.userinfo: dict[str, Any] = {}
        self.keys: Any = None
        self.delay_s = 0.0
        self.asked: list[str] = []
        self.server: ThreadingHTTPServer

    @property
    def url(self) -> str:
        """Its address."""
        return f"http://127.0.0.1:{self.server.server_port}"

    @property
    def settings(self) -> dict[str, str]:
        """Those of a gateway that uses it."""
        return CLIENT | {"oidc_issuer": self.url}

    def answer(self, path: str) -> Any:
        """Return what it says at a path."""
        self.asked.append(path)
        time.sleep(self.delay_s)
        if path == "/token":
            return {"access_token": "a", "token_type": "Bearer", "expires_in": 60, "id_token": self._token()}
        if path == "/keys":
            return {"keys": [self.key.as_dict(private=False)]} if self.keys is None else self.keys
        return self.userinfo if path == "/userinfo" else self._metadata()

    def _metadata(self) -> dict[str, Any]:
        return {
            "issuer": self.url,
            "authorization_endpoint": f"{self.url}/authorize",
            "token_endpoint": f"{self.url}/token",
            "jwks_uri": f"{self.url}/keys",
            "userinfo_endpoint": f"{self.url}/userinfo",
            "id_token_signing_alg_values_supported": ["ES256", "HS256", "none"],
        } | self.metadata

    def _token(self) -> str:
        now = int(time.time())
        told = {
            "iss": self.url,
            "sub": "s-1",
            "aud": CLIENT["oidc_client_id"],
            "iat": now,
            "exp": now + 60,
            "name": "张三",
        } | self.claims
        header = {"alg": self.algorithm, "kid": self.signed_by.kid}
        told = {name: value for name, value in told.items() if value is not None}
        if self.algorithm == "none":
            return f"{_encoded(header)}.{_encoded(told)}."
        return jwt.encode(header, told, self.signed_by, algorithms=[self.algorithm])


def _is_our_client(authorization: str | None) -> bool:
    """RFC 6749, 2.3.1: id and secret are form-encoded before they are joined."""
    pair = base64.b64decode((authorization or "").removeprefix("Basic ")).decode().split(":", 1)
    return [unquote_plus(each) for each in pair] == list(CLIENT.values())


def _encoded(part: dict[str, Any]) -> str:
    return base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=")


@contextlib.contextmanager
def issuing() -> Iterator[Issuer]:
    """Serve it on the loopback address."""
    issuer = Issuer()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.rfile.read(int(self.headers.get("Content-Length") or 0))
            is_refused = self.path == "/token" and not _is_our_client(self.headers["Authorization"])
            body = json.dumps(
                {"error": "invalid_client"} if is_refused else issuer.answer(self.path)
            ).encode()
            with contextlib.suppress(ConnectionError):  # who did not want to wait
                self.send_response(401 if is_refused else 200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        def do_POST(self) -> None:
            self.do_GET()

        def log_message(self, *_: Any) -> None:
            pass

    issuer.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    thread = threading.Thread(target=issuer.server.serve_forever, daemon=True)
    thread.start()
    try:
        yield issuer
    finally:
        issuer.server.shutdown()
        issuer.server.server_close()

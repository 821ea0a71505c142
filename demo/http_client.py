"""A minimal HTTP client with a persistent connection, so that load tests measure the server."""

import http.client
import json
import time
import uuid
from typing import Any

_PAUSE_S = 0.25


class RefusedError(RuntimeError):
    """The gateway responded with a problem document."""

    def __init__(self, path: str, status: int, problem: dict[str, Any]) -> None:
        super().__init__(f"{path}: {status} {problem.get('code')} {problem.get('fields', '')}")
        self.status = status
        self.code = problem.get("code", "")


class Client:
    """One user's HTTP connection to the gateway; not thread-safe.

    Requests raise `RefusedError` if the gateway responds with a problem document. They raise `OSError` if
    there is no complete response; the outcome is then unknown. Server and network errors are retried for
    `retry_for_s` seconds.
    """

    def __init__(
        self, host: str, port: int, token: str = "", *, retry_for_s: float = 0.0, timeout_s: float = 30.0
    ) -> None:
        self._retry_for_s = retry_for_s
        self._connection = http.client.HTTPConnection(host, port, timeout=timeout_s)
        self._headers = {"Content-Type": "application/json", "Accept": "application/json"}
        self.token = token
        self.status = 0  # of the last answer

    def post(self, path: str, body: dict[str, Any], *, token: str = "", key: str = "") -> dict[str, Any]:
        """Post JSON under an idempotency key, by default a new one."""
        headers = {"Idempotency-Key": key or uuid.uuid4().hex}
        return self._send_with_retries("POST", path, json.dumps(body).encode(), token, headers)

    def get(self, path: str, *, token: str = "") -> dict[str, Any]:
        """Get JSON."""
        return self._send_with_retries("GET", path, None, token, {})

    def upload(
        self, path: str, name: str | None, content: bytes, *, token: str = "", key: str = "", **fields: str
    ) -> dict[str, Any]:
        """Upload a file as multipart form data with other fields, under an idempotency key as in `post`.

        Without a `name`, only the fields are sent.
        """
        boundary = uuid.uuid4().hex
        head = "".join(
            f'--{boundary}\r\nContent-Disposition: form-data; name="{field}"\r\n\r\n{value}\r\n'
            for field, value in fields.items()
        )
        file = (
            (
                f'--{boundary}\r\nContent-Disposition: form-data; name="file"; filename="{name}"\r\n'
                "Content-Type: application/octet-stream\r\n\r\n"
            ).encode()
            + content
            + b"\r\n"
        )
        body = head.encode() + (b"" if name is None else file) + f"--{boundary}--\r\n".encode()
        headers = {
            "Content-Type": f"multipart/form-data; boundary={boundary}",
            "Idempotency-Key": key or uuid.uuid4().hex,
        }
        return self._send_with_retries("POST", path, body, token, headers)

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()

    def _send_with_retries(
        self, method: str, path: str, body: bytes | None, token: str, headers: dict[str, str]
    ) -> dict[str, Any]:
        """Send a request; after a temporary error, repeat it with the same idempotency key."""
        bearer = token or self.token
        sent = {**self._headers, **headers} | ({"Authorization": f"Bearer {bearer}"} if bearer else {})
        until = time.monotonic() + self._retry_for_s
        while True:
            try:
                return self._send_once(method, path, body, sent)
            except (RefusedError, OSError) as error:
                self.close()
                final = (
                    isinstance(error, RefusedError) and error.status < http.HTTPStatus.INTERNAL_SERVER_ERROR
                )
                if final or time.monotonic() > until:
                    raise
                time.sleep(_PAUSE_S)

    def _send_once(self, method: str, path: str, body: bytes | None, sent: dict[str, str]) -> dict[str, Any]:
        self.status, content = self._exchange(method, path, body or b"", sent)
        answer: dict[str, Any] = json.loads(content) if content else {}
        if self.status >= http.HTTPStatus.BAD_REQUEST:
            raise RefusedError(path, self.status, answer)
        return answer

    def _exchange(self, method: str, path: str, body: bytes, sent: dict[str, str]) -> tuple[int, bytes]:
        """Send a request; return the status and the body of its answer."""
        try:
            self._connection.request(method, path, body or None, sent)
            response = self._connection.getresponse()
            return response.status, response.read()
        except http.client.HTTPException as error:
            # For example a response that ends early, which http.client does not report as an OSError.
            raise ConnectionResetError(f"{path}: incomplete response: {error!r}") from error

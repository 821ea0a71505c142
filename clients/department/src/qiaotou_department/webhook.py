"""Sends a department's messages by HTTP, signed according to Standard Webhooks."""

import base64
import binascii
import contextlib
import hashlib
import hmac
import http.client
import ipaddress
import json
import socket
import ssl
import time
from dataclasses import dataclass, field
from urllib.parse import urlsplit

from qiaotou_department.errors import BadSettings, DepartmentError
from qiaotou_department.messages import CONTENT_TYPE

PREFIX = "whsec_"
SHORTEST_SECRET_BYTES = 24
TIMEOUT_S = 15.0


class NotDelivered(DepartmentError):  # noqa: N818 - as in errors.py
    """The receiver cannot be reached, or has not answered with a status from 200 to 299."""


@dataclass(frozen=True, kw_only=True)
class Webhook:
    """The HTTP endpoint that messages are forwarded to. Raises: BadSettings.

    Unless the endpoint is on this machine, its address has to be `https://`. Addresses in private networks
    are refused unless `private` is set. The `secret` is `whsec_` and 24 to 64 random bytes in base64.
    """

    url: str
    secret: str = field(repr=False)
    private: bool = False

    def __post_init__(self) -> None:
        parts = urlsplit(self.url)
        if parts.scheme not in {"https", "http"} or not parts.hostname or parts.username:
            raise BadSettings("the address has to be https://HOST/PATH, without a login")
        if parts.scheme == "http" and not _is_local_host(parts.hostname):
            raise BadSettings("outside of this machine, use https://")
        if len(_decode_secret(self.secret)) < SHORTEST_SECRET_BYTES:
            raise BadSettings(f"QIAOTOU_WEBHOOK_SECRET needs {SHORTEST_SECRET_BYTES} bytes or more")

    def send(self, body: bytes) -> None:
        """Deliver a message; a repeated message has the same `webhook-id`. Raises: NotDelivered."""
        parts = urlsplit(self.url)
        host = parts.hostname or ""
        identifier, now = str(json.loads(body)["id"]), int(time.time())
        headers = {
            "Content-Type": CONTENT_TYPE,
            "webhook-id": identifier,
            "webhook-timestamp": str(now),
            "webhook-signature": sign(body, secret=self.secret, identifier=identifier, timestamp=now),
        }
        connection = http.client.HTTPConnection(host, parts.port, timeout=TIMEOUT_S)
        try:
            # The name is looked up once: the next answer might be another address.
            connection.sock = self._open(host, parts.port or (443 if parts.scheme == "https" else 80))
            if parts.scheme == "https":
                context = ssl.create_default_context()
                connection.sock = context.wrap_socket(connection.sock, server_hostname=host)
            target = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
            connection.request("POST", target, body, {"Host": parts.netloc, **headers})
            status = connection.getresponse().status
        except (OSError, http.client.HTTPException) as error:
            raise NotDelivered(f"{type(error).__name__}: {error}") from error
        finally:
            connection.close()
        # A redirection is no delivery either: it could lead anywhere.
        if not http.HTTPStatus.OK <= status < http.HTTPStatus.MULTIPLE_CHOICES:
            raise NotDelivered(f"status {status}")

    def _open(self, host: str, port: int) -> socket.socket:
        """Connect to the first permitted address of a host that answers."""
        found = [str(entry[4][0]) for entry in socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)]
        permitted = [
            each for each in found if _is_local_host(host) or is_permitted(each, private=self.private)
        ]
        if not permitted:
            raise NotDelivered(f"{host} is in a private network; --private permits that")
        for address in permitted[:-1]:
            with contextlib.suppress(OSError):
                return socket.create_connection((address, port), timeout=TIMEOUT_S)
        return socket.create_connection((permitted[-1], port), timeout=TIMEOUT_S)


def sign(body: bytes, *, secret: str, identifier: str, timestamp: int) -> str:
    """Return the header `webhook-signature`; `timestamp` in seconds since 1970."""
    signed = f"{identifier}.{timestamp}.".encode() + body
    return f"v1,{base64.b64encode(hmac.digest(_decode_secret(secret), signed, hashlib.sha256)).decode()}"


def is_permitted(address: str, *, private: bool) -> bool:
    """Return whether messages may be sent to a resolved IP address."""
    found = ipaddress.ip_address(address)
    found = getattr(found, "ipv4_mapped", None) or found
    if found.is_loopback or found.is_link_local or found.is_multicast or found.is_unspecified:
        return False
    return found.is_global or private


def _is_local_host(host: str) -> bool:
    """Return whether a URL names this machine itself."""
    try:
        return host == "localhost" or ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False


def _decode_secret(secret: str) -> bytes:
    try:
        return base64.b64decode(secret.removeprefix(PREFIX), validate=True)
    except binascii.Error as error:
        raise BadSettings("QIAOTOU_WEBHOOK_SECRET is whsec_ and random bytes in base64") from error

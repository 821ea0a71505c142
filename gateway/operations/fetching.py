"""Requests of the operations checks."""

import urllib.error
import urllib.request
from http.client import HTTPResponse


def open_url(url: str, *, timeout_s: float) -> HTTPResponse:
    """Return the answer of an HTTP or HTTPS address. Raises: OSError, HTTPException, ValueError."""
    try:
        answer: HTTPResponse = urllib.request.urlopen(url, timeout=timeout_s)  # noqa: S310 - callers know the scheme
    except urllib.error.HTTPError as refusal:
        # It holds the connection, which would stay open until the garbage is collected.
        refusal.close()
        raise
    return answer

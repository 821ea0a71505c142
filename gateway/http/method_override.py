"""`X-HTTP-Method-Override` of tus, for clients behind a proxy that only lets GET and POST through."""

import re
from collections.abc import Callable, Iterable
from typing import Any

from gateway.http.responses import PREFIX

_ENVIRON = "HTTP_X_HTTP_METHOD_OVERRIDE"
_METHODS = frozenset({"PATCH", "DELETE"})
# An upload that has begun. Nothing else can be asked for by another method than its own.
_UPLOAD = re.compile(rf"{PREFIX}/uploads/[^/]+")

Application = Callable[[dict[str, Any], Any], Iterable[bytes]]


class MethodOverride:
    """WSGI middleware that replaces the method of a POST to an upload with the one in the header."""

    def __init__(self, application: Application) -> None:
        self._application = application

    def __call__(self, environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
        """Answer a request."""
        wanted = environ.get(_ENVIRON, "").upper()
        if (
            wanted in _METHODS
            and environ["REQUEST_METHOD"] == "POST"
            and _UPLOAD.fullmatch(environ["PATH_INFO"])
        ):
            environ["REQUEST_METHOD"] = wanted
        return self._application(environ, start_response)

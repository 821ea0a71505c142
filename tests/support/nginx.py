"""Runs Debian's nginx with the files of deploy/, on a private port with a certificate of its own."""

from contextlib import AbstractContextManager
from pathlib import Path

from ops.ports import pick_free
from ops.servers import debian
from tests.support.tls import certificate
from tools.bench.pages.nginx import Nginx, run_nginx


def nginx(
    folder: Path, gateway: str, *, port: int | None = None, host: str = "127.0.0.1", preamble: str = ""
) -> AbstractContextManager[Nginx]:
    """Serve a gateway over TLS. `preamble` comes before the site's file."""
    debian.install_for_tests()
    pem = certificate(folder, host)
    return run_nginx(folder, gateway, pem, port=port or pick_free(), host=host, preamble=preamble)

"""Runs Debian's nginx with the example of deploy/, on a private port with a certificate of its own."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from ops.cell import REPOSITORY
from ops.ports import is_listening, pick_free
from ops.servers import debian
from ops.waiting import wait_until
from tests.support.tls import certificate

_TEMPORARY = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")


class Nginx(NamedTuple):
    """A running proxy: its address, the certificate that its clients trust, and its log."""

    base: str
    certificate: Path
    log: Path


@contextmanager
def nginx(
    folder: Path, gateway: str, *, port: int | None = None, host: str = "127.0.0.1", preamble: str = ""
) -> Iterator[Nginx]:
    """Serve a gateway over TLS. `preamble` comes before the example."""
    debian.install_for_tests()
    pem, log, port = certificate(folder, host), folder / "access.log", port or pick_free()
    example = (REPOSITORY / "deploy/nginx/qiaotou.conf").read_text("utf-8")
    for said, here in {
        "/etc/ssl/qiaotou/certificate.pem": str(pem),
        "/etc/ssl/qiaotou/key.pem": str(pem),
        "/var/log/nginx/qiaotou.log": str(log),
        "listen 80;": f"listen 127.0.0.1:{pick_free()};",
        "listen 443": f"listen {host}:{port}",
        "http://127.0.0.1:8480": gateway,
    }.items():
        assert said in example
        example = example.replace(said, here)
    paths = "".join(f"{kind}_temp_path {folder}/{kind};" for kind in _TEMPORARY)
    own = f"daemon off; pid {folder}/pid; error_log {folder}/error.log; events {{}}"
    (folder / "nginx.conf").write_text(f"{own} http {{ {paths}\n{preamble}\n{example} }}")
    server = subprocess.Popen(
        [debian.find_nginx() or "", "-p", str(folder), "-c", str(folder / "nginx.conf")]
    )
    try:
        assert wait_until(lambda: is_listening(port, host=host), seconds=20), "nginx does not start"
        yield Nginx(f"https://{host}:{port}", pem, log)
    finally:
        server.terminate()
        server.wait()

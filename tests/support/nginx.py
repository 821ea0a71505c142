"""Runs the machine's nginx as the deployment guide sets it up, but on private ports and in its own folder."""

import re
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from ops.cell import REPOSITORY
from ops.errors import OperatorError
from ops.ports import LOOPBACK, is_listening, pick_free
from ops.servers import debian
from ops.waiting import wait_until
from tests.support.tls import certificate

MAIN_FILE = Path("/etc/nginx/nginx.conf")
SITE_FILE, LIMITS_SCRIPT = (REPOSITORY / "deploy/nginx" / name for name in ("qiaotou.conf", "limits.sed"))
_TEMPORARY = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
# What else the machine serves.
_OTHER_INCLUDES = re.compile(r"include /etc/nginx/(modules|sites)-enabled/.*;")


class Nginx(NamedTuple):
    """A running proxy. `log` is the site's access log; nginx's other logs are beside it."""

    base: str
    certificate: Path
    log: Path
    pid: int


@contextmanager
def nginx(
    folder: Path, gateway: str, *, port: int | None = None, host: str = LOOPBACK, preamble: str = ""
) -> Iterator[Nginx]:
    """Serve a gateway over TLS. `preamble` comes before the site's file."""
    debian.install_for_tests()
    pem, port = certificate(folder, host), port or pick_free()
    program = debian.find_nginx()
    if program is None or not MAIN_FILE.exists():
        raise OperatorError("nginx is not installed: sudo apt-get install nginx-light")
    log, site, main = folder / "qiaotou.log", folder / SITE_FILE.name, folder / MAIN_FILE.name
    places = {
        "/etc/ssl/qiaotou/certificate.pem": str(pem),
        "/etc/ssl/qiaotou/key.pem": str(pem),
        "/var/log/nginx/": f"{folder}/",
        "listen 80;": f"listen {LOOPBACK}:{pick_free()};",
        "listen 443": f"listen {host}:{port}",
        "http://127.0.0.1:8480": gateway,
    }
    site.write_text(f"{preamble}\n{_relocate(SITE_FILE, places)}", "utf-8")
    temporary = "".join(f"{kind}_temp_path {folder}/{kind}; " for kind in _TEMPORARY)
    places = {
        "/run/nginx.pid": str(folder / "nginx.pid"),
        "/var/log/nginx/": f"{folder}/",
        "include /etc/nginx/conf.d/*.conf;": f"{temporary}include {site};",
    }
    main.write_text(_OTHER_INCLUDES.sub("", _relocate(MAIN_FILE, places)), "utf-8")
    subprocess.run(["sed", "-i", "-f", LIMITS_SCRIPT, main], check=True)
    server = subprocess.Popen([program, "-p", folder, "-c", main, "-g", "daemon off;"])
    try:
        if not wait_until(lambda: is_listening(port, host=host), seconds=20):
            raise OperatorError(f"nginx does not start. See {folder / 'error.log'}.")
        yield Nginx(f"https://{host}:{port}", pem, log, server.pid)
    finally:
        server.terminate()
        server.wait()


def _relocate(file: Path, places: Mapping[str, str]) -> str:
    text = file.read_text("utf-8")
    for usual, private in places.items():
        if usual not in text:
            raise OperatorError(f"{file} is not as it was installed: `{usual}` is missing. Put it back.")
        text = text.replace(usual, private)
    return text

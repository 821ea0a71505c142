"""The identity provider of a district: `oidc-provider-mock` on this machine."""

import atexit
import contextlib
import functools
import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit, urlunsplit

import requests

from ops.cell import REPOSITORY
from ops.ports import pick_free
from ops.waiting import wait_until

CLIENT = {"oidc_client_id": "qiaotou", "oidc_client_secret": "a+secret/of:a test%41"}


class Provider:
    """A running provider. `settings` are those of a gateway that uses it."""

    def __init__(self, port: int) -> None:
        self.issuer = f"http://127.0.0.1:{port}"
        self.settings = CLIENT | {"oidc_issuer": self.issuer}

    def sign_in(self, url: str, subject: str, **changed: str) -> dict[str, str]:
        """Sign in as a browser does; return what the address that it is sent to says.

        `changed` are parameters of the request that somebody has tampered with.
        """
        parts = urlsplit(url)
        asked = urlencode(dict(parse_qsl(parts.query)) | changed)
        answer = requests.post(
            urlunsplit(parts._replace(query=asked)),
            data={"sub": subject},
            allow_redirects=False,
            timeout=60,
        )
        assert answer.status_code == 302, answer.text
        return dict(parse_qsl(urlsplit(answer.headers["Location"]).query))


@functools.cache
def install_its_authlib() -> str:
    """Return a folder with the version of Authlib that the mock works with."""
    folder = tempfile.mkdtemp()
    atexit.register(shutil.rmtree, folder)
    pinned = REPOSITORY / "requirements" / "provider-mock.txt"
    pip = (sys.executable, "-m", "pip", "install", "--quiet", "--no-deps", "--no-compile")
    subprocess.run([*pip, f"--target={folder}", f"--requirement={pinned}"], check=True)
    return folder


@contextlib.contextmanager
def identity_provider(*people: dict[str, Any], port: int = 0) -> Iterator[Provider]:
    """Run a provider that knows these people by their claims."""
    port = port or pick_free()
    known = [part for each in people for part in ("--user-claims", json.dumps(each))]
    # Its libraries warn of their own future at the start.
    command = (sys.executable, "-W", "ignore", "-m", "oidc_provider_mock", "--port", str(port), *known)
    process = subprocess.Popen(
        command,
        env=os.environ | {"AUTHLIB_INSECURE_TRANSPORT": "1", "PYTHONPATH": install_its_authlib()},
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    )
    provider = Provider(port)
    try:
        assert wait_until(lambda: is_up(provider.issuer), seconds=60)
        yield provider
    finally:
        process.terminate()
        process.wait()


def is_up(url: str) -> bool:
    """Return whether a server answers."""
    try:
        return requests.get(url, timeout=5).ok
    except requests.ConnectionError:
        return False

"""Finds the installation of RabbitMQ on this machine."""

import shutil
from pathlib import Path

_SCRIPTS = Path("/usr/lib/rabbitmq/bin")


def find_server_script() -> Path | None:
    """Return the server's start script, None if the package is not installed.

    Debian's /usr/sbin/rabbitmq-server only works for root and the user rabbitmq.
    """
    script = _SCRIPTS / "rabbitmq-server"
    if script.exists():
        return script
    found = shutil.which("rabbitmq-server")
    if found is None:
        return None
    # conda-forge links to a wrapper beside the script, which leaves the node's folder.
    linked = Path(found).resolve()
    return linked.with_name(script.name) if linked.with_name(script.name).exists() else linked


def read_version(script: Path) -> str:
    """Return the version that a start script belongs to; empty if its folders do not tell."""
    found = (script.resolve().parents[1] / "plugins").glob("rabbit-[0-9]*")
    return next((each.name.removeprefix("rabbit-").removesuffix(".ez") for each in found), "")

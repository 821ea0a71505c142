"""A real OpenSSH server on a private port, which offers only SFTP."""

import getpass
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ops.ports import LOOPBACK, is_listening, pick_free
from ops.servers import debian
from ops.servers.system_user import is_root
from ops.waiting import wait_until

_SETTINGS = """
ListenAddress {host}:{port}
HostKey {folder}/host
AuthorizedKeysFile {folder}/first.pub {folder}/second.pub
AuthenticationMethods publickey
StrictModes no
PidFile none
Subsystem sftp internal-sftp
ForceCommand internal-sftp
DisableForwarding yes
"""


@contextmanager
def sftp_server(folder: Path, host: str = LOOPBACK) -> Iterator[str]:
    """Yield the start of its addresses. It accepts the new keys `first` and `second` in the folder."""
    program, port = debian.install_sshd(), pick_free()
    for name in ("host", "first", "second"):
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / name], check=True)
    (folder / "sshd.conf").write_text(_SETTINGS.format(host=host, port=port, folder=folder))
    if is_root():
        # Debian's service would create it.
        Path("/run/sshd").mkdir(mode=0o755, exist_ok=True)
    with subprocess.Popen([program, "-D", "-f", folder / "sshd.conf", "-E", folder / "sshd.log"]) as server:
        try:
            is_ready = wait_until(lambda: is_listening(port, host=host), seconds=60)
            assert is_ready, (folder / "sshd.log").read_text()
            yield f"sftp://{getpass.getuser()}@{host}:{port}"
        finally:
            server.terminate()

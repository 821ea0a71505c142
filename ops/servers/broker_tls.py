"""The optional TLS listener at which departments on other machines reach the cell's own broker."""

import errno
import ipaddress
import socket
import ssl
from base64 import b64decode, b64encode
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import urlsplit

import psutil

from contracts import topology
from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.servers import certificates

BIND, KEY = "QIAOTOU_BROKER_TLS_BIND", "QIAOTOU_BROKER_TLS_KEY"
DEPARTMENTS_BROKER, DEPARTMENTS_CA = "QIAOTOU_DEPARTMENTS_BROKER", "QIAOTOU_DEPARTMENTS_CA"
PUBLIC_URL = "QIAOTOU_PUBLIC_URL"
DEFAULT_PORT = 5671
KEY_FILE = "tls.pem"
_FIRST_UNPRIVILEGED_PORT = 1024
_TIMEOUT_S = 10
_CONFIGURATION = """\
listeners.ssl.1 = {interface}:{port}
ssl_options.certfile = {file}
ssl_options.keyfile = {file}
ssl_options.versions.1 = tlsv1.3
ssl_options.versions.2 = tlsv1.2
# Clients have passwords, not certificates.
ssl_options.verify = verify_none
ssl_options.fail_if_no_peer_cert = false
"""


@dataclass(frozen=True, kw_only=True)
class Listener:
    """The broker's TLS listener for departments.

    It listens on `interface` and `port`; departments connect to `host` and `public_port`. `supplied` is the
    operator's key and certificates. `district_authorities` are the private certificate authorities.
    """

    interface: str
    port: int
    host: str
    public_port: int
    supplied: str = field(repr=False)
    district_authorities: str

    @property
    def url(self) -> str:
        """The address for departments, without a login."""
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"amqps://{host}:{self.public_port}"

    def format_configuration(self) -> str:
        """Return the lines for rabbitmq.conf, which admit only departments from other machines."""
        own = "".join(f"loopback_users.{user.name} = true\n" for user in topology.list_process_users())
        return _CONFIGURATION.format(interface=self.interface, port=self.port, file=KEY_FILE) + own

    def provide_key_and_chain(self, cell: Cell) -> str:
        """Return the operator's key and certificates, or else new ones from the cell's authority."""
        return self.supplied or load_authority(cell).issue(self.host, now=datetime.now(UTC))

    def get_authorities(self, cell: Cell) -> str:
        """Return the certificates that departments have to trust; none if the issuer is a public one."""
        if not self.supplied:
            return load_authority(cell).build_certificate()
        issuers = {each.issuer for each in certificates.read(self.supplied)}
        private = self.district_authorities
        return private if private and issuers & {each.subject for each in certificates.read(private)} else ""

    def check_port(self, *, held_by: Collection[int] = ()) -> None:
        """Check that the port is free, or held only by these pids. Raises: OperatorError.

        No other port is chosen, because departments and firewalls know this one.
        """
        family = socket.AF_INET6 if ":" in self.interface else socket.AF_INET
        try:
            socket.create_server((self.interface, self.port), family=family).close()
        except OSError as error:
            holders = _find_listening_pids(self.port)
            if error.errno == errno.EADDRINUSE and holders and holders.issubset(held_by):
                return
            raise OperatorError(
                f"The broker cannot listen for departments on port {self.port}: {error.strerror}. Free the "
                f"port (ss -ltnp sport = :{self.port}), choose another with ./qiaotou department open "
                "--bind PORT, or do without with ./qiaotou department close. Give either the same --cell."
            ) from error

    def probe(self, cell: Cell) -> datetime:
        """Verify the running listener as a department does; return the expiry. Raises: OSError."""
        local = {"0.0.0.0": LOOPBACK, "::": "::1"}.get(self.interface, self.interface)  # noqa: S104 - compared
        context = ssl.create_default_context(cadata=self.get_authorities(cell) or None)
        with (
            socket.create_connection((local, self.port), timeout=_TIMEOUT_S) as plain,
            context.wrap_socket(plain, server_hostname=self.host) as secured,
        ):
            served = ssl.DER_cert_to_PEM_cert(secured.getpeercert(binary_form=True) or b"")
        return certificates.read(served)[0].not_valid_after_utc


def read_listener(values: Mapping[str, str]) -> Listener | None:
    """Return the listener that some settings ask for, if any. Raises: OperatorError."""
    if not values.get(BIND) or values.get("AMQP_URI"):
        return None
    interface, port = _read_bind(values[BIND])
    host, public_port = _read_public_address(values)
    return Listener(
        interface=interface,
        port=port,
        host=host,
        public_port=public_port or port,
        supplied=_read_pem(values, KEY),
        district_authorities=read_district_authorities(values),
    )


def read_district_authorities(values: Mapping[str, str]) -> str:
    """Return the private authorities that some settings name, if any. Raises: OperatorError."""
    pem = _read_pem(values, DEPARTMENTS_CA)
    return pem and certificates.extract_certificates(pem)


def load_authority(cell: Cell) -> certificates.Authority:
    """Return the cell's authority, whose secret is created on first use."""
    return certificates.Authority(cell.secrets.ensure("broker authority"))


def get_certificate_path(cell: Cell) -> Path:
    """Return the file from which the gateway learns when the listener's certificate expires."""
    return cell.run / "broker-certificate.pem"


def encode_as_setting(pem: str) -> str:
    """Return PEM as one word, which needs no quotes in any kind of settings file."""
    return b64encode(pem.encode()).decode()


def _find_listening_pids(port: int) -> set[int | None]:
    sockets = psutil.net_connections("tcp")
    return {each.pid for each in sockets if each.status == psutil.CONN_LISTEN and each.laddr[1:] == (port,)}


def _read_pem(values: Mapping[str, str], name: str) -> str:
    try:
        if pem := b64decode(values.get(name, ""), validate=True).decode():
            certificates.read(pem)
    except ValueError as error:
        raise OperatorError(f"{name} holds no certificate. ./qiaotou department open sets it.") from error
    return pem


def _read_bind(text: str) -> tuple[str, int]:
    """Parse `PORT` or `ADDRESS:PORT` into an interface and a port. Raises: OperatorError."""
    advice = f"The broker cannot listen on {text}. Give a port from 1024, such as 5671 or 10.0.0.5:5671."
    try:
        parts = urlsplit(f"//{text}" if ":" in text else f"//0.0.0.0:{text}")
        interface = ipaddress.ip_address(parts.hostname or "")
        port = parts.port or 0
    except ValueError as error:
        raise OperatorError(advice) from error
    if port < _FIRST_UNPRIVILEGED_PORT:
        raise OperatorError(advice)
    return str(interface), port


def _read_public_address(values: Mapping[str, str]) -> tuple[str, int | None]:
    """Return the host that departments connect to, and the port if one is set. Raises: OperatorError."""
    advice = (
        f"Departments need this machine's address: ./qiaotou settings set {PUBLIC_URL}=https://HOST. If the "
        f"broker has another one, {DEPARTMENTS_BROKER} must be amqps://HOST or amqps://HOST:PORT."
    )
    broker_url = values.get(DEPARTMENTS_BROKER)
    try:
        parts = urlsplit(broker_url or values.get(PUBLIC_URL, ""))
        host = (parts.hostname or "").encode("idna").decode()
        port = parts.port
    except ValueError as error:
        raise OperatorError(advice) from error
    if not host or (broker_url and (parts.scheme != "amqps" or parts.path.strip("/"))):
        raise OperatorError(advice)
    return host, port if broker_url else None

"""Opens connections to the broker through kombu, with failover and a time-out on every operation."""

import ssl
from typing import Any, ClassVar
from urllib.parse import urlsplit

import amqp
import kombu
from kombu.transport import pyamqp

from chassis.bus.amqp_internals import CancellingChannel, enable_read_ahead
from chassis.bus.nodes import split_node_urls

HEARTBEAT_S = 5
CONNECT_TIMEOUT_S = 4
IO_TIMEOUT_S = 4
# A connection without any frame for this long, not even a heartbeat, is considered dead.
SILENCE_S = 2.5 * HEARTBEAT_S
_DEFAULT_PORTS = {"amqp": pyamqp.DEFAULT_PORT, "amqps": pyamqp.DEFAULT_SSL_PORT}

# Raised by a broken connection, a stopped broker or a missed heartbeat. ConnectionResetError is a plain
# OSError, which nameko's own consumer does not catch.
BROKER_ERRORS: tuple[type[Exception], ...] = (amqp.AMQPError, OSError, EOFError)
# A thread that uses a connection while another thread closes it finds None in its attributes.
LINK_ERRORS: tuple[type[Exception], ...] = (*BROKER_ERRORS, AttributeError)


class BusChannel(CancellingChannel):
    """A channel that sends and delivers message bodies as plain bytes."""

    def __init__(self, connection: BusConnection, channel_id: int | None = None, **kwargs: Any) -> None:
        super().__init__(connection, channel_id, auto_decode=False, **kwargs)

    def prepare_message(self, *args: Any, **kwargs: Any) -> Any:
        """Build a message without kombu's encoding `binary`, which other clients mistake for a charset."""
        message = super().prepare_message(*args, **kwargs)
        del message.properties["content_encoding"]
        return message


class BusConnection(pyamqp.Connection):  # type: ignore[misc]
    """A connection to one broker node, with the `connection.blocked` capability switched off.

    With that capability every publish reads the socket, which would race with the reading thread. Without it,
    a memory alarm of the broker shows as a missing confirm.
    """

    Channel = BusChannel
    negotiate_capabilities: ClassVar[dict[str, bool]] = {
        "consumer_cancel_notify": True,
        "authentication_failure_close": True,
        "connection.blocked": False,
    }

    def connect(self, callback: Any = None) -> None:
        """Open the socket and log in. Raises: BROKER_ERRORS."""
        try:
            super().connect(callback)
        except BaseException:
            self.collect()
            raise
        # This time-out covers everything that would otherwise wait for ever, such as opening a channel.
        # py-amqp's options for that have no effect on a green socket.
        self.transport.sock.settimeout(IO_TIMEOUT_S)
        enable_read_ahead(self.transport, secure=bool(self.ssl))


class _Transport(pyamqp.Transport):  # type: ignore[misc]
    """kombu's AMQP transport, with verified TLS for each `amqps` node."""

    Connection = BusConnection
    # A node whose virtual host is down answers with an internal error; another node may serve it.
    recoverable_connection_errors = (*pyamqp.Transport.recoverable_connection_errors, amqp.InternalError)

    def establish_connection(self) -> Any:
        """Connect to the current node.

        By default kombu checks neither the node's certificate nor its name.
        """
        verified = {"server_hostname": self.client.hostname, "cert_reqs": ssl.CERT_REQUIRED}
        self.client.ssl = verified if self.client.transport_cls == "amqps" else False
        return super().establish_connection()


class _Broker(kombu.Connection):  # type: ignore[misc]
    """A kombu connection that keeps our transport when it switches to another node."""

    def get_transport_cls(self) -> type[_Transport]:
        """Return the transport for both schemes."""
        return _Transport


def connect(uri: str, *, heartbeats: bool = True) -> BusConnection:
    """Connect to the first node that answers in `amqp[s]://user:password@host:port/vhost[;…]`.

    Each node is tried once, in order. The result never reconnects by itself, as `kombu.Connection` would:
    delivery tags and confirms are only valid on the connection that issued them.

    With `heartbeats` the caller has to send them, or the broker closes the connection when it is idle.

    Raises: BROKER_ERRORS, of the last node that was tried. A refused login is raised at once.
    """
    urls = [_normalise_url(url) for url in split_node_urls(uri)]
    broker = _Broker(
        urls,
        heartbeat=HEARTBEAT_S if heartbeats else 0,
        connect_timeout=CONNECT_TIMEOUT_S,
        transport_options={"read_timeout": IO_TIMEOUT_S, "write_timeout": IO_TIMEOUT_S},
    )
    broker.ensure_connection(max_retries=len(urls) - 1, reraise_as_library_errors=False)
    connection: BusConnection = broker.connection
    return connection


def open_channel(connection: BusConnection) -> Any:
    """Open a channel, and close the connection if that fails. Raises: BROKER_ERRORS."""
    try:
        return connection.channel()
    except BaseException:
        connection.collect()
        raise


def _normalise_url(url: str) -> str:
    """Return a node's URL with its port, and without anything that kombu would read as an option.

    kombu would otherwise use the previous node's port, or localhost for a missing host.
    """
    parts = urlsplit(url)
    if parts.scheme not in _DEFAULT_PORTS or not parts.hostname:
        raise ConnectionError("a broker URL needs the scheme amqp or amqps, and a host")
    address = parts.netloc if parts.port else f"{parts.netloc.rstrip(':')}:{_DEFAULT_PORTS[parts.scheme]}"
    return f"{parts.scheme}://{address}{parts.path}".replace(";", "%3B")

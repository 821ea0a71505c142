"""TLS servers with self-signed certificates."""

import contextlib
import ipaddress
import socket
import ssl
import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from queue import SimpleQueue

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

_DAY = timedelta(days=1)
_TIMEOUT_S = 60.0


def certificate(folder: Path, *names: str) -> Path:
    """Write a self-signed certificate for these host names or addresses, with its key."""
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "a test")])
    now = datetime.now(UTC)
    made = (
        x509.CertificateBuilder(subject, subject, key.public_key(), x509.random_serial_number())
        .not_valid_before(now - _DAY)
        .not_valid_after(now + _DAY)
        .add_extension(x509.SubjectAlternativeName([_name(each) for each in names]), critical=False)
        .add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        .sign(key, hashes.SHA256())
    )
    file = folder / "certificate.pem"
    plain = serialization.NoEncryption()
    pem = serialization.Encoding.PEM
    written = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, plain)
    file.write_bytes(written + made.public_bytes(pem))
    return file


def _name(text: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(text))
    except ValueError:
        return x509.DNSName(text)


class TlsServer(threading.Thread):
    """Accepts one connection, reads eight bytes after the handshake, and closes it.

    `received` gets those bytes, or the error.
    """

    def __init__(self, file: Path) -> None:
        super().__init__(daemon=True)
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self._tls.load_cert_chain(file)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self._listener.settimeout(_TIMEOUT_S)
        self.port = int(self._listener.getsockname()[1])
        self.received: SimpleQueue[bytes | OSError] = SimpleQueue()

    def run(self) -> None:
        """Serve the connection."""
        try:
            plain, _ = self._listener.accept()
            plain.settimeout(_TIMEOUT_S)
            with self._tls.wrap_socket(plain, server_side=True) as taken:
                self.received.put(taken.recv(8))
        except OSError as error:
            self.received.put(error)

    def close(self) -> None:
        """Stop listening."""
        self._listener.close()
        self.join(_TIMEOUT_S)


@contextlib.contextmanager
def serving(file: Path) -> Iterator[TlsServer]:
    """Serve one connection with this certificate."""
    server = TlsServer(file)
    server.start()
    try:
        yield server
    finally:
        server.close()


class TlsProxy(threading.Thread):
    """A TLS proxy for a local server without TLS."""

    def __init__(self, file: Path, port: int) -> None:
        super().__init__(daemon=True)
        self.file = file
        self._target = port
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self._tls.load_cert_chain(file)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.port = int(self._listener.getsockname()[1])
        self.connections = 0
        self._open: list[socket.socket] = []

    def run(self) -> None:
        """Forward every connection."""
        with contextlib.suppress(OSError):
            while True:
                plain, _ = self._listener.accept()
                near = self._tls.wrap_socket(plain, server_side=True)
                far = socket.create_connection(("127.0.0.1", self._target))
                self.connections += 1
                self._open += [near, far]
                threading.Thread(target=_forward, args=(near, far), daemon=True).start()
                threading.Thread(target=_forward, args=(far, near), daemon=True).start()

    def close(self) -> None:
        """Stop listening and close all connections."""
        self._listener.shutdown(socket.SHUT_RDWR)
        self._listener.close()
        self.join(_TIMEOUT_S)
        for each in self._open:
            each.close()


def _forward(source: socket.socket, sink: socket.socket) -> None:
    with contextlib.suppress(OSError):
        while data := source.recv(16_384):
            sink.sendall(data)
    with contextlib.suppress(OSError):
        sink.shutdown(socket.SHUT_RDWR)

"""The HTTP client of the closed loops; minimal, because it shares the CPU with the cell."""

import re
import socket

from demo.http_client import Client

_TIMEOUT_S = 30.0
_PIECE_BYTES = 64 * 1024
_LENGTH = re.compile(rb"\r\ncontent-length: *(\d+)", re.IGNORECASE)
_CLOSE = re.compile(rb"\r\nconnection: *close", re.IGNORECASE)


class LoadClient(Client):
    """Parses only a response's status and length, avoiding the slow header parser of http.client."""

    def __init__(self, host: str, port: int, token: str = "", *, retry_for_s: float = 0.0) -> None:
        super().__init__(host, port, token, retry_for_s=retry_for_s)
        self._address = (host, port)
        self._socket: socket.socket | None = None

    def close(self) -> None:
        """Close the connection; the next request makes another one."""
        if self._socket is not None:
            self._socket.close()
            self._socket = None

    def _exchange(self, method: str, path: str, body: bytes, sent: dict[str, str]) -> tuple[int, bytes]:
        sock = self._socket = self._socket or socket.create_connection(self._address, _TIMEOUT_S)
        host, port = self._address
        fields = "".join([f"{name}: {value}\r\n" for name, value in sent.items()])
        start = f"{method} {path} HTTP/1.1\r\nHost: {host}:{port}\r\nContent-Length: {len(body)}\r\n"
        sock.sendall(f"{start}{fields}\r\n".encode() + body)
        received = _receive_chunk(sock)
        while b"\r\n\r\n" not in received:
            received += _receive_chunk(sock)
        head, _, content = received.partition(b"\r\n\r\n")
        length = _LENGTH.search(head)
        if length is None:
            raise ConnectionResetError(f"{path}: an answer without a length")
        while len(content) < int(length[1]):
            content += _receive_chunk(sock)
        if _CLOSE.search(head):
            self.close()
        status = int(head.split(maxsplit=2)[1])
        return status, content


def _receive_chunk(sock: socket.socket) -> bytes:
    if piece := sock.recv(_PIECE_BYTES):
        return piece
    raise ConnectionResetError("incomplete response")

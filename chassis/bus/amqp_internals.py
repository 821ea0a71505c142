"""Every use of py-amqp's private names (ADR 0042). Importing this module also hardens its header decoding."""

import ssl
import struct
from typing import Any

from amqp import AMQPError, serialization
from amqp.spec import Basic
from kombu.transport import pyamqp

READ_AHEAD_BYTES = 16_384


class CancellingChannel(pyamqp.Channel):  # type: ignore[misc]
    """A channel that still delivers the messages that were in transit when a consumer was cancelled."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.cancelled: set[str] = set()

    def request_cancel(self, tag: str) -> None:
        """Cancel a consumer without waiting: py-amqp would reject messages that arrive before the reply."""
        self.send_method(Basic.Cancel, "sb", (tag, False))

    def _on_basic_cancel_ok(self, consumer_tag: str) -> None:
        self.cancelled.add(consumer_tag)


def enable_read_ahead(transport: Any, *, secure: bool) -> None:
    """Read many frames with one system call, and do not spin on an incomplete frame.

    py-amqp reads every part of a frame separately. In a non-blocking read, if the rest of a frame has not
    arrived, py-amqp tries again in a loop, which blocks all other green threads.
    """
    receive, ahead = (transport.sock.read, 0) if secure else (transport.sock.recv, READ_AHEAD_BYTES)

    def quick_recv(size: int) -> bytes:
        try:
            return bytes(receive(max(size, ahead)))
        except (BlockingIOError, ssl.SSLWantReadError) as error:
            raise TimeoutError("the rest of the frame has not arrived yet") from error

    transport._quick_recv = quick_recv


def _decode_text(data: Any) -> Any:
    return data.decode("utf-8", "replace") if isinstance(data, bytes) else data


def _decode_properties(data: bytes, offset: int) -> tuple[dict[str, Any], int]:
    try:
        properties: tuple[dict[str, Any], int] = serialization.decode_properties_basic(data, offset)
    except AMQPError, ValueError, OverflowError, OSError, struct.error, IndexError:
        return {}, len(data)
    return properties


# Another client's headers must not crash the process. The broker passes on text that is not UTF-8 and dates
# in the year 500000; py-amqp would raise in the middle of the frame, and again at every redelivery.
serialization.pstr_t = _decode_text
serialization.PROPERTY_CLASSES[Basic.CLASS_ID] = _decode_properties

"""Messages that a released version has written: they lie in queues and tables, and have to be read."""

from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from contracts import envelope
from devtools.compatibility.breaks import Break

Message = Mapping[str, Any]
Classes = Mapping[str, type[Any]]

_GONE = object()


def breaks(released: Mapping[str, Message], today: Classes, *, answers: Classes) -> Iterator[Break]:
    """Yield each message that today's classes do not read whole.

    An event and a command are known by their names; what the class of an answer is called crosses no wire.
    """
    for name, message in released.items():
        classes = [today[name]] if name in today else list(answers.values())
        troubles = [_trouble(message, each) for each in classes]
        if all(troubles):
            what = troubles[0] if name in today else "nothing reads it any more"
            yield Break(name, what, "Leave the message as it was, and add fields that may be absent")


def _trouble(message: Message, class_: type[Any]) -> str:
    """Return what is wrong where a class reads a message, nothing where it reads the whole of it."""
    try:
        if "specversion" in message:
            message = msgspec.json.decode(envelope.decode(msgspec.json.encode(message)).data)
        read = msgspec.convert(message, class_)
    except (msgspec.ValidationError, envelope.MalformedEvent) as error:
        return str(error)
    again = msgspec.json.decode(msgspec.json.encode(read))
    return ", ".join(f"{place} is lost" for place in changed(message, again))


def changed(before: Any, now: Any, where: str = "$") -> Iterator[str]:
    """Yield each place at which something is gone or is another; what came beside it is no change."""
    if isinstance(before, dict) and isinstance(now, dict):
        for name, each in before.items():
            yield from changed(each, now.get(name, _GONE), f"{where}.{name}")
    elif isinstance(before, list) and isinstance(now, list) and len(before) == len(now):
        for at, pair in enumerate(zip(before, now, strict=True)):
            yield from changed(*pair, f"{where}[{at}]")
    elif before != now:
        yield where

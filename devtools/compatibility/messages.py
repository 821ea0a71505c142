"""Checks that messages written by a released version, still in queues and tables, can be decoded."""

from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from contracts import envelope
from devtools.compatibility.breaks import Break

Message = Mapping[str, Any]
Classes = Mapping[str, type[Any]]

_GONE = object()


def find_breaks(released: Mapping[str, Message], today: Classes, *, answers: Classes) -> Iterator[Break]:
    """Yield a breaking change for each message that the current classes cannot decode completely.

    Events and commands are matched by name; the class name of a reply is never sent, so it may change.
    """
    for name, message in released.items():
        classes = [today[name]] if name in today else list(answers.values())
        troubles = [_find_decoding_problem(message, each) for each in classes]
        if all(troubles):
            what = troubles[0] if name in today else "nothing reads it any more"
            yield Break(name, what, "Leave the message as it was, and add fields that may be absent")


def _find_decoding_problem(message: Message, class_: type[Any]) -> str:
    """Return why a class cannot decode a message completely; empty if it can."""
    try:
        if "specversion" in message:
            message = msgspec.json.decode(envelope.decode(msgspec.json.encode(message)).data)
        read = msgspec.convert(message, class_)
    except (msgspec.ValidationError, envelope.MalformedEvent) as error:
        return str(error)
    again = msgspec.json.decode(msgspec.json.encode(read))
    return ", ".join(f"{place} is lost" for place in find_changed_paths(message, again))


def find_changed_paths(before: Any, now: Any, where: str = "$") -> Iterator[str]:
    """Yield the path of each value that was removed or changed; additions are ignored."""
    if isinstance(before, dict) and isinstance(now, dict):
        for name, each in before.items():
            yield from find_changed_paths(each, now.get(name, _GONE), f"{where}.{name}")
    elif isinstance(before, list) and isinstance(now, list) and len(before) == len(now):
        for at, pair in enumerate(zip(before, now, strict=True)):
            yield from find_changed_paths(*pair, f"{where}[{at}]")
    elif before != now:
        yield where

"""The wire format of RPC requests and replies: nameko's, with a problem added to errors."""

from collections.abc import Callable, Mapping
from typing import Any

import msgspec

from chassis.refusal import Field, MalformedRequest, Refusal
from contracts.envelope import UNREADABLE
from contracts.nesting import check_depth

# The header of a request whose caller can read several replies in one message.
SEVERAL_REPLIES = "several-replies"


class _Request[T](msgspec.Struct, frozen=True):
    """The body of a request. Only keyword arguments are supported."""

    kwargs: T
    args: tuple[()] = ()


class Problem(msgspec.Struct, frozen=True, kw_only=True):
    """The reason for a refusal: a public code, a message and additional fields."""

    code: str
    detail: str = ""
    fields: dict[str, Field] = {}


class _Error(msgspec.Struct, frozen=True, kw_only=True):
    """The error in a reply: nameko's fields, plus the problem if the request was refused."""

    exc_type: str
    exc_path: str = ""
    exc_args: list[str] = []
    value: str = ""
    problem: Problem | None = None


class Reply(msgspec.Struct, frozen=True, kw_only=True):
    """A reply; `result` is raw JSON."""

    result: msgspec.Raw = msgspec.Raw(b"null")
    error: _Error | None = None


_reply_decoder = msgspec.json.Decoder(Reply)


def encode_request(**arguments: object) -> bytes:
    """Return the body of a request with these arguments."""
    return encode_arguments(arguments)


def encode_arguments(arguments: object) -> bytes:
    """Return the body of a request whose arguments are the fields of an object."""
    return msgspec.json.encode({"args": [], "kwargs": arguments})


def build_arguments_decoder[T](target: type[T]) -> Callable[[bytes], T]:
    """Return a function that decodes a request's arguments as `target`, or raises MalformedRequest."""
    decoder = msgspec.json.Decoder(_Request[target])  # type: ignore[valid-type]

    def decode(body: bytes) -> T:
        try:
            return decoder.decode(check_depth(body)).kwargs
        except UNREADABLE as error:
            raise MalformedRequest(str(error)) from error

    return decode


decode_request = build_arguments_decoder(dict[str, msgspec.Raw])


def decode_as(raw: msgspec.Raw | bytes, target: Any) -> Any:
    """Decode raw JSON as the type `target`. Raises: MalformedRequest."""
    try:
        return msgspec.json.decode(check_depth(raw), type=target)
    except UNREADABLE as error:
        raise MalformedRequest(str(error)) from error


def encode_result(result: bytes) -> bytes:
    """Return the body of a reply with a result that is already JSON."""
    return b'{"result":' + result + b',"error":null}'


def encode_refusal(refusal: Refusal) -> bytes:
    """Return the body of a reply that refuses the request."""
    problem = Problem(code=refusal.code, detail=refusal.detail, fields=refusal.fields)
    error = _Error(exc_type=type(refusal).__name__, value=refusal.code, problem=problem)
    return msgspec.json.encode({"result": None, "error": error})


def decode_reply(body: bytes) -> Reply:
    """Read a reply. Raises: msgspec.MsgspecError."""
    return _reply_decoder.decode(body)


_joined_decoder = msgspec.json.Decoder(dict[str, msgspec.Raw])


def join_replies(replies: Mapping[str, bytes]) -> bytes:
    """Return one body with the replies to several requests, by correlation id."""
    return msgspec.json.encode({key: msgspec.Raw(body) for key, body in replies.items()})


def split_replies(body: bytes) -> dict[str, bytes]:
    """Split a body made by `join_replies` into replies by correlation id. Raises: msgspec.MsgspecError."""
    return {key: bytes(reply) for key, reply in _joined_decoder.decode(body).items()}

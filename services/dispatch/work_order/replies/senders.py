"""Parses a department's message: verifies its sender and converts it to a command. Pure."""

from collections.abc import Iterator
from contextlib import contextmanager
from hashlib import sha256
from typing import Any, NamedTuple
from uuid import NAMESPACE_OID, UUID, uuid5

import msgspec

from chassis.bus.inbound import Inbound
from chassis.context import Context
from chassis.principal import Principal
from chassis.processing.commands import Request
from chassis.refusal import MalformedRequest, Refusal
from contracts import department as messages
from contracts.dispatch import commands
from contracts.envelope import UNREADABLE, CloudEvent, MalformedEvent, decode, decode_data
from contracts.nesting import check_depth
from contracts.topology import find_department_of_user
from contracts.vocabulary import Role
from services.dispatch.work_order.replies.mistakes import Mistake, find_mistake

MAX_CORRELATION_ID_LENGTH = 64
Step = (
    commands.SignOrder
    | commands.ReturnOrder
    | commands.AskExtension
    | commands.AskSuspension
    | commands.CompletePart
    | commands.CompleteOrder
)
_STEPS: dict[str, tuple[type[Any], type[Step]]] = {
    messages.SignOrder.type: (messages.SignOrder, commands.SignOrder),
    messages.ReturnOrder.type: (messages.ReturnOrder, commands.ReturnOrder),
    messages.AskExtension.type: (messages.AskExtension, commands.AskExtension),
    messages.AskSuspension.type: (messages.AskSuspension, commands.AskSuspension),
    messages.CompletePart.type: (messages.CompletePart, commands.CompletePart),
    messages.CompleteOrder.type: (messages.CompleteOrder, commands.CompleteOrder),
}


class Sender(NamedTuple):
    """The sending department, as authenticated by the broker, and the id of its message."""

    department: str
    message_id: UUID


class DepartmentRequest(msgspec.Struct, frozen=True, kw_only=True):
    """A department's request, with the command id that makes it idempotent.

    `step` is the command that an officer would send over RPC, or None for `reconcile`.
    """

    command_id: UUID
    message_id: UUID
    type: str
    step: Step | None


class UnsignedSender(Refusal):
    """The broker user is not a department, or is not the department that the routing key names."""

    code = "unsigned_sender"


class MalformedMessage(MalformedRequest):
    """A department's message cannot be read."""

    def __init__(self, detail: str, mistake: Mistake) -> None:
        super().__init__(detail)
        self.mistake = mistake


class _OnlyId(msgspec.Struct):
    """A message envelope of which only the id is decoded."""

    id: UUID


def verify_sender(message: Inbound) -> str:
    """Return the code of the department that sent a message. Raises: UnsignedSender."""
    code = find_department_of_user(message.user_id or "")
    if code is None or code != message.routing_key:
        raise UnsignedSender
    return code


def get_message_id(message: Inbound) -> UUID:
    """Return the message id to reply to: the envelope's id, or else an id derived from the body."""
    try:
        return msgspec.json.decode(check_depth(message.body), type=_OnlyId).id
    except UNREADABLE:
        return uuid5(NAMESPACE_OID, sha256(message.body).hexdigest())


def derive_command_id(sender: Sender) -> UUID:
    """Derive a message's idempotency id, which differs between departments."""
    return uuid5(sender.message_id, f"department {sender.department}")


def read(message: Inbound) -> Request:
    """Parse a department's message into a request. Raises: UnsignedSender, MalformedMessage."""
    department = verify_sender(message)
    with _translate_decoding_errors():
        event = decode(message.body)
    with _translate_decoding_errors(within="data"):
        request = _to_request(event, department)
    principal = Principal(
        subject=message.user_id or "",
        roles=frozenset({Role.DEPARTMENT.value}),
        scope={"department": department},
    )
    context = Context(principal=principal, correlation_id=_get_correlation_id(event))
    return Request(request.command_id, request, context, Sender(department, event.id))


@contextmanager
def _translate_decoding_errors(*, within: str | None = None) -> Iterator[None]:
    try:
        yield
    except MalformedEvent as error:
        mistake = find_mistake(error, within=within)
        raise MalformedMessage(f"unreadable: {type(error).__name__}", mistake) from error


def _to_request(event: CloudEvent, department: str) -> DepartmentRequest:
    command_id = derive_command_id(Sender(department, event.id))
    return DepartmentRequest(
        command_id=command_id,
        message_id=event.id,
        type=event.type,
        step=_decode_command(event, command_id),
    )


def _decode_command(event: CloudEvent, command_id: UUID) -> Step | None:
    """Decode a department's message into a command; None for `reconcile`. Raises: MalformedMessage."""
    if event.type == messages.Reconcile.type:
        decode_data(event.data, messages.Reconcile)
        return None
    if event.type not in _STEPS:
        raise MalformedMessage("unreadable: no such message", Mistake("type", "invalid_value"))
    message, step = _STEPS[event.type]
    fields = msgspec.structs.asdict(decode_data(event.data, message))
    return step(command_id=command_id, **fields)


def _get_correlation_id(event: CloudEvent) -> str:
    """Return the department's correlation id if it is safe to pass on, else the message id."""
    sent = event.correlationid
    fit = 0 < len(sent) <= MAX_CORRELATION_ID_LENGTH and sent.isascii() and sent.isprintable()
    return sent if fit else str(event.id)

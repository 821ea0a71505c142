"""Sends two commands to two services: once the first is carried out, the second is sure to be sent."""

from contextlib import suppress
from typing import Any, cast

import msgspec
from flask import g
from sqlalchemy.exc import SQLAlchemyError

from chassis.rpc_client import RemoteRefusal
from contracts.envelope import uuid7
from contracts.rpc import Command
from gateway.app_services import app_services, principal, send_command
from gateway.pending_commands import TEMPORARY_REFUSALS, PendingCommand


def send_pair[A, B](
    first: Command[A], second: Command[B], *, receipt_field: str | None = None
) -> tuple[A, B]:
    """Send two commands and return their receipts.

    If the request is interrupted after `first`, the background process sends `second`. The route must have
    checked that `second` would be accepted, and its type must be a `SecondCommand`. `receipt_field` names a
    field of `second` that takes the receipt of `first`.
    """
    pending = PendingCommand(
        id=uuid7(),
        first_service=first.service,
        first_id=cast("Any", first).command_id,
        method=second.method,
        fields=msgspec.to_builtins(second),
        receipt_field=receipt_field,
        principal=principal(),
        correlation_id=g.request_id,
    )
    app_services().pending_commands.add(pending)
    try:
        receipt = send_command(first)
        receipts = receipt, cast("B", send_command(pending.build(receipt)))
    except RemoteRefusal as refusal:
        if refusal.code not in TEMPORARY_REFUSALS:
            _delete(pending)
        raise
    _delete(pending)
    return receipts


def _delete(pending: PendingCommand) -> None:
    """Delete a pending command if possible; otherwise the background process does."""
    with suppress(SQLAlchemyError):
        app_services().pending_commands.delete(pending.id)

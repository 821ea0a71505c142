"""Finishes the pairs of commands that a request has left half done."""

import time

import structlog

from chassis.context import Context
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.parked import to
from contracts.receipts import FindReceipt
from gateway.app_services import TIMEOUT_S, Rpc
from gateway.pending_commands import TEMPORARY_REFUSALS, PendingCommand, SqlPendingCommands

log = structlog.get_logger()


def finish_pairs(repository: SqlPendingCommands, rpc: Rpc) -> None:
    """Send each due pending command whose first command was carried out; delete the other due ones."""
    for pending in repository.claim_due():
        try:
            _finish(pending, rpc)
        except (RemoteRefusal, ServiceUnavailable, NoAnswer) as error:
            log.warning("pair.postponed", method=pending.method, error=type(error).__name__)
        else:
            repository.delete(pending.id)


def _finish(pending: PendingCommand, rpc: Rpc) -> None:
    """Send a pending command if it is needed. Raises: the errors of RPC if it has to be tried again."""
    query = to(pending.first_service, FindReceipt)(command_id=pending.first_id)
    receipt = rpc.query(query, context=Context.for_system(correlation_id=pending.correlation_id))
    if receipt is None:
        return
    context = Context(
        principal=pending.principal, correlation_id=pending.correlation_id, deadline=time.time() + TIMEOUT_S
    )
    try:
        rpc.call(pending.build(receipt), context=context)
    except RemoteRefusal as refusal:
        if refusal.code in TEMPORARY_REFUSALS:
            raise
        log.error("pair.refused", method=pending.method, code=refusal.code, request=pending.correlation_id)  # noqa: TRY400 - an answer, not a fault
    else:
        log.info("pair.finished", method=pending.method, request=pending.correlation_id)

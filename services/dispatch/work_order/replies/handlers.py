"""Executes the messages that departments send over the bus, and answers on their queues."""

import time
from collections import defaultdict, deque
from collections.abc import Sequence
from functools import partial
from itertools import starmap
from typing import Any
from uuid import UUID

import msgspec

from chassis.bus.inbound import Inbound
from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing import parking
from chassis.processing.commands import CommandProcessor, CommandRoute, Outcome, Request
from chassis.processing.crash_guard import CrashGuard
from chassis.processing.loading import Load
from chassis.refusal import Internal, MalformedRequest, Refusal, Unavailable
from contracts.department import ReplyAccepted, ReplyRefused
from contracts.dispatch.views import OrderReceipt
from services.dispatch import metrics
from services.dispatch.responsibility.matrix import SANDBOX
from services.dispatch.work_order.callers import require_department
from services.dispatch.work_order.decision import offer_message
from services.dispatch.work_order.persistence import to_department
from services.dispatch.work_order.queue_locks import QueueLocks
from services.dispatch.work_order.records import RefusedReplies, RefusedReply
from services.dispatch.work_order.replies.mistakes import Mistake
from services.dispatch.work_order.replies.outcomes import RECONCILED
from services.dispatch.work_order.replies.reconciliation import ReconcileLimiter
from services.dispatch.work_order.replies.senders import (
    DepartmentRequest,
    MalformedMessage,
    Sender,
    UnsignedSender,
    get_message_id,
    read,
)
from services.dispatch.work_order.repository import Orders
from services.dispatch.work_order.routes import DEPARTMENT_STEPS
from services.dispatch.work_order.sandbox import grant_requests

# Only a sample of unusable messages is parked.
MAX_MESSAGE_BYTES = 64 * 1024
MAX_PARKED, WITHIN_S = 100, 3600.0


class Reconciled(msgspec.Struct, frozen=True):
    """The outcome of reconciling 对账, which changes nothing; the reply lists the open orders."""


class RefusedBeforeError(Refusal):
    """The message was refused when it first arrived, and stays refused."""


def answer(request: Request, outcome: Outcome, uow: UnitOfWork) -> None:
    """Queue the reply to a department's message; a refused message stays refused when repeated."""
    sender: Sender = request.origin
    department_request: DepartmentRequest = request.command
    # The department knows the id of its own message, which caused the answer.
    uow.cause = sender.message_id
    if isinstance(outcome, Refusal):
        refused = uow.store(RefusedReplies)
        known = refused.get(request.command_id) or RefusedReply(outcome.code, uow.now)
        refused.put(request.command_id, known)
        order_id = None if department_request.step is None else department_request.step.order_id
        answer_refused(sender, known.code, uow, order_id=order_id)
        return
    uow.after_commit(metrics.REPLIES.labels(sender.department, "accepted").inc)
    if department_request.step is None:
        _reconcile(sender, uow)
        return
    receipt = msgspec.json.decode(outcome, type=OrderReceipt)
    reply = ReplyAccepted(in_reply_to=sender.message_id, order_id=receipt.order_id, state=receipt.state)
    _send_reply(sender, reply, uow)
    grant_requests(receipt, uow)


def _reconcile(sender: Sender, uow: UnitOfWork) -> None:
    """对账: reply with the number of open orders, and resend each in its current state."""
    uow.store(QueueLocks).lock_alone(sender.department)
    orders = uow.store(Orders).open_to(sender.department)
    reply = ReplyAccepted(
        in_reply_to=sender.message_id, order_id=None, state=RECONCILED, open_orders=len(orders)
    )
    _send_reply(sender, reply, uow)
    for order in orders:
        to_department(offer_message(order, sender.department), order, uow)


def answer_refused(
    sender: Sender, code: str, uow: UnitOfWork, *, order_id: UUID | None, mistake: Mistake | None = None
) -> None:
    """Send a department the refusal of its message."""
    field, reason = mistake or (None, None)
    reply = ReplyRefused(
        in_reply_to=sender.message_id, order_id=order_id, code=code, field=field, reason=reason
    )
    _send_reply(sender, reply, uow)
    uow.after_commit(metrics.REPLIES.labels(sender.department, code).inc)


def _send_reply(sender: Sender, reply: ReplyAccepted | ReplyRefused, uow: UnitOfWork) -> None:
    uow.outbox.to_department(
        reply,
        department=sender.department,
        subject=str(sender.message_id),
        sequence=1,
        ordering_key=str(sender.message_id),
    )


def _execute_request(
    request: DepartmentRequest, uow: UnitOfWork, *, reconciles: ReconcileLimiter
) -> OrderReceipt | Reconciled:
    """Run the handler for a department's request, unless the same message was refused before."""
    if uow.store(RefusedReplies).get(request.command_id) is not None:
        raise RefusedBeforeError
    uow.cause = request.message_id
    if request.step is None:
        reconciles.check(require_department(uow.principal), request.message_id, now=time.monotonic())
        return Reconciled()
    handler, _ = DEPARTMENT_STEPS[type(request.step)]
    return handler(request.step, uow)


def _restrict_load_to_steps(load: Load, steps: frozenset[type[Any]]) -> Load:
    """Return a batch load that applies only to requests for the given steps."""
    store, key_of = load
    return store, lambda command: key_of(command.step) if type(command.step) in steps else None


def _list_batch_loads() -> tuple[Load, ...]:
    """Return the batch loads of all steps, each limited to the messages that need it."""
    wanted: dict[Load, frozenset[type[Any]]] = {}
    for step, (_, loads) in DEPARTMENT_STEPS.items():
        for load in loads:
            wanted[load] = wanted.get(load, frozenset()) | {step}
    return (
        (RefusedReplies, lambda command: command.command_id),
        *starmap(_restrict_load_to_steps, wanted.items()),
    )


class ParkingLimiter:
    """Limits the parking of unusable messages to 100 an hour per sender, and to 64 KiB each."""

    def __init__(self) -> None:
        self._kept: dict[str, deque[float]] = defaultdict(lambda: deque(maxlen=MAX_PARKED))

    def take(self, sender: str, size: int, *, now: float) -> bool:
        """Return whether a message of `size` bytes may be parked; `now` is in monotonic seconds."""
        kept = self._kept[sender]
        if size > MAX_MESSAGE_BYTES or (len(kept) == MAX_PARKED and now - kept[0] < WITHIN_S):
            return False
        kept.append(now)
        return True


class ReplyProcessor:
    """Executes each department message exactly once, and answers it if its sender is known."""

    def __init__(self, service: str) -> None:
        execute = partial(_execute_request, reconciles=ReconcileLimiter())
        self._commands = CommandProcessor(
            service, (CommandRoute(DepartmentRequest, execute, _list_batch_loads()),), answer=answer
        )
        self._crash_guard = CrashGuard()
        self._parking_limiter = ParkingLimiter()

    def process(self, database: Database, batch: Sequence[Inbound]) -> None:
        """Execute and answer a batch. Raises: Unavailable, after which the messages are redelivered."""
        if any(message.redelivered for message in batch):
            for message in batch:
                self._process_single(database, message)
        else:
            self._process_batch(database, batch)

    def _process_single(self, database: Database, message: Inbound) -> None:
        """Process one message by itself, guarding against crash loops if it was redelivered."""
        if not message.redelivered:
            self._process_batch(database, [message])
            return
        self._crash_guard.take(
            database,
            f"reply:{message.user_id}:{message.fallback_key}",
            work=lambda: self._process_batch(database, [message]),
            park=lambda: _park(database, message, reason=parking.SUSPECTED),
        )

    def _process_batch(self, database: Database, batch: Sequence[Inbound]) -> None:
        """Execute a batch of departments' messages, and refuse or park those that cannot be executed.

        Raises: Unavailable, so that the batch is delivered again.
        """
        requests: list[tuple[Inbound, Request]] = []
        for message in batch:
            try:
                requests.append((message, read(message)))
            except UnsignedSender as refusal:
                self._handle_unsigned(database, message, refusal)
            except MalformedMessage as refusal:
                # A parked message alerts the operator, and the sandbox is there for making mistakes.
                if message.routing_key != SANDBOX:
                    self._park_if_allowed(database, message, reason=refusal.detail)
                _refuse(database, message, refusal.code, mistake=refusal.mistake)
        outcomes = self._commands.run(database, [request for _, request in requests])
        for (message, _), outcome in zip(requests, outcomes, strict=True):
            if isinstance(outcome, Internal):
                self._park_if_allowed(database, message, reason=outcome.detail or outcome.code)
                _refuse(database, message, outcome.code)
        if any(isinstance(outcome, Unavailable) for outcome in outcomes):
            # What was carried out is answered the same when it comes again.
            raise Unavailable

    def _handle_unsigned(self, database: Database, message: Inbound, refusal: UnsignedSender) -> None:
        """Park a message that has no valid sender.

        A message from the sandbox that lacks a `user_id` is not parked; the sandbox gets a refusal that
        explains the mistake.
        """
        if message.routing_key == SANDBOX and not message.user_id:
            _refuse(database, message, MalformedRequest.code, mistake=Mistake("user_id", "missing"))
            return
        self._park_if_allowed(database, message, reason=refusal.code)
        metrics.REPLIES.labels("unknown", refusal.code).inc()

    def _park_if_allowed(self, database: Database, message: Inbound, *, reason: str) -> None:
        """Park a message unless its sender, identified by the verified routing key, is flooding."""
        if self._parking_limiter.take(message.routing_key, len(message.body), now=time.monotonic()):
            _park(database, message, reason=reason)


def _refuse(database: Database, message: Inbound, code: str, *, mistake: Mistake | None = None) -> None:
    """Send a refusal to the department that the message's verified routing key names."""
    sender = Sender(message.routing_key, get_message_id(message))
    with database.writing(Context(correlation_id=str(sender.message_id))) as uow:
        answer_refused(sender, code, uow, order_id=None, mistake=mistake)


def _park(database: Database, message: Inbound, *, reason: str) -> None:
    """Park a message under its verified sender, discarding the message's untrusted headers and id."""
    kept = message._replace(headers={"user-id": message.user_id or ""})
    parking.park(database, kept, reason=reason, ours=False)

"""Commands in batches: pending requests share a transaction, but each can be refused separately."""

import time
from collections.abc import Callable, Sequence
from hashlib import sha256
from typing import Any, ClassVar, NamedTuple, Protocol, cast
from uuid import UUID, uuid4

import msgspec
import structlog

from chassis import metrics
from chassis.bus import rpc
from chassis.bus.inbound import Inbound
from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.command_log import CommandLog, LoggedCommand
from chassis.processing.faults import is_contention, is_infrastructure_error
from chassis.processing.loading import Load, prefetch
from chassis.refusal import Expired, Internal, KeyReused, MalformedRequest, Refusal, Unavailable
from contracts.rpc import RequestType

log = structlog.get_logger()
_CONTENTION_TRIES = 3


class Command(Protocol):
    """A frozen struct with its method name and, if it is logged, an id chosen by the client."""

    method: ClassVar[str]

    @property
    def command_id(self) -> UUID:
        """The idempotency key: a command with this id is executed only once."""


class CommandRoute(NamedTuple):
    """A command type with its handler and the data to prefetch.

    `kept` says whether commands of this type are written to the command log.
    """

    message: type[Any]
    handler: Callable[[Any, UnitOfWork], msgspec.Struct]
    loads: Sequence[Load]
    kept: bool = True


def command[C, R: msgspec.Struct](
    message: RequestType[C, R],
    handler: Callable[[C, UnitOfWork], R],
    *,
    loads: Sequence[Load] = (),
    kept: bool = True,
) -> CommandRoute:
    """Declare the handler of a command type, and the data to prefetch for it.

    With `kept=False` the command has no id and is not written to the command log. Its handler must then be
    idempotent itself.
    """
    return CommandRoute(cast("type[Any]", message), handler, loads, kept)


class Request(NamedTuple):
    """A command to execute, with its context and the message that it came from.

    `kept` says whether the command is written to the command log.
    """

    command_id: UUID
    command: Any
    context: Context
    origin: Any = None
    kept: bool = True


Outcome = bytes | Refusal
Answer = Callable[[Request, Outcome, UnitOfWork], None]


class _ExpiredBeforeCommitError(Exception):
    def __init__(self, positions: set[int]) -> None:
        super().__init__()
        self.positions = positions


class CommandProcessor:
    """Executes commands idempotently, a whole batch in one transaction.

    `answer` is called for every outcome within the transaction, so that an answer sent through the outbox is
    committed together with the change.
    """

    def __init__(self, service: str, routes: Sequence[CommandRoute], *, answer: Answer | None = None) -> None:
        self.service = service
        self.routes = {route.message: route for route in routes}
        self.by_method = {route.message.method: route for route in routes if hasattr(route.message, "method")}
        self._answer = answer

    def run(self, database: Database, requests: Sequence[Request]) -> list[Outcome]:
        """Execute requests and return the outcome of each: the reply as JSON, or the refusal."""
        outcomes: dict[int, Outcome] = {}
        self._run_with_retries(database, list(enumerate(requests)), outcomes, tries=_CONTENTION_TRIES)
        return [outcomes[position] for position in range(len(requests))]

    def process(self, database: Database, batch: Sequence[Inbound]) -> list[bytes]:
        """Execute a batch of RPC messages, and return the body of each reply."""
        started = time.perf_counter()
        metrics.BATCH_SIZE.labels(self.service, "command").observe(len(batch))
        decoded = [self._decode(message) for message in batch]
        outcomes = iter(self.run(database, [each for each in decoded if isinstance(each, Request)]))
        results = [next(outcomes) if isinstance(each, Request) else each for each in decoded]
        seconds = time.perf_counter() - started
        for message, outcome in zip(batch, results, strict=True):
            self._record_metrics(message, outcome, seconds)
        return [
            rpc.encode_result(outcome) if isinstance(outcome, bytes) else rpc.encode_refusal(outcome)
            for outcome in results
        ]

    def _decode(self, message: Inbound) -> Request | Refusal:
        try:
            context = Context.from_headers(message.headers)
            route = self.by_method.get(message.routing_key.rpartition(".")[2])
            arguments = rpc.decode_request(message.body)
            if route is None or arguments.keys() != {"command"}:
                raise MalformedRequest("there is no such command")
            command = rpc.decode_as(arguments["command"], route.message)
            if not route.kept:
                return Request(uuid4(), command, context, message, kept=False)
            return Request(command.command_id, command, context, message)
        except Refusal as refusal:
            return refusal

    def _record_metrics(self, message: Inbound, outcome: Outcome, seconds: float) -> None:
        method = message.routing_key.rpartition(".")[2]
        method = method if method in self.by_method else "unknown"
        label = outcome.code if isinstance(outcome, Refusal) else "ok"
        metrics.RPC_REQUESTS.labels(self.service, method, label).inc()
        metrics.RPC_SECONDS.labels(self.service).observe(seconds)

    def _run_with_retries(
        self,
        database: Database,
        batch: list[tuple[int, Request]],
        outcomes: dict[int, Outcome],
        *,
        tries: int,
    ) -> None:
        """Run a batch of commands, and put the outcome of each into `outcomes`.

        The batch is retried after contention, and run again without any commands that expired. After an
        unexpected error it is split in halves, until the failing command is found and refused as `Internal`.
        """
        if not batch:
            return
        try:
            outcomes.update(self._run_transaction(database, batch))
        except _ExpiredBeforeCommitError as late:
            outcomes.update({position: Expired() for position in late.positions})
            rest = [(position, request) for position, request in batch if position not in late.positions]
            self._run_with_retries(database, rest, outcomes, tries=tries)
        except Exception as error:
            if is_contention(error) and tries > 1:
                self._run_with_retries(database, batch, outcomes, tries=tries - 1)
            elif is_infrastructure_error(error):
                log.warning("commands.unavailable", error=type(error).__name__, commands=len(batch))
                outcomes.update({position: Unavailable() for position, _ in batch})
            elif len(batch) > 1:
                middle = len(batch) // 2
                self._run_with_retries(database, batch[:middle], outcomes, tries=_CONTENTION_TRIES)
                self._run_with_retries(database, batch[middle:], outcomes, tries=_CONTENTION_TRIES)
            elif tries > 1:
                # Another process may have carried out the same command; the next attempt finds it in the log.
                self._run_with_retries(database, batch, outcomes, tries=1)
            else:
                log.exception("command.failed", method=type(batch[0][1].command).__name__)
                outcomes[batch[0][0]] = Internal()

    def _run_transaction(self, database: Database, batch: list[tuple[int, Request]]) -> dict[int, Outcome]:
        """Run a batch in one transaction, and roll it back if a successful command's deadline has passed."""
        outcomes: dict[int, Outcome] = {}
        ids = [request.command_id for _, request in batch if request.kept]
        with database.transaction(batch[0][1].context, opening=[CommandLog.build_preload_query(ids)]) as uow:
            uow.store(CommandLog).cache_rows(ids, uow.opened[0])
            prefetch(uow, ((self.routes[type(each.command)].loads, each.command) for _, each in batch))
            for position, request in batch:
                outcomes[position] = self._run_request(request, uow)
            uow.flush()
            now = time.time()
            late = {position for position, request in batch if request.context.is_expired(now)}
            done = {position for position, outcome in outcomes.items() if isinstance(outcome, bytes)}
            if late & done:
                raise _ExpiredBeforeCommitError(late & done)
        return outcomes

    def _run_request(self, request: Request, uow: UnitOfWork) -> Outcome:
        """Execute one request. Keep its changes on success, and discard them if it is refused."""
        uow.context = request.context
        uow.cause = request.command_id
        try:
            outcome: Outcome = self._execute(request, uow)
        except Refusal as refusal:
            uow.discard()
            outcome = refusal
        if self._answer is not None:
            self._answer(request, outcome, uow)
        uow.keep()
        return outcome

    def _execute(self, request: Request, uow: UnitOfWork) -> bytes:
        """Call the command's handler, or return the logged reply if the command is a repeat."""
        if request.context.is_expired(time.time()):
            raise Expired
        route = self.routes[type(request.command)]
        if not request.kept:
            return msgspec.json.encode(route.handler(request.command, uow))
        commands = uow.store(CommandLog)
        fingerprint = _compute_fingerprint(request)
        logged = commands.get(request.command_id)
        if logged is not None:
            if logged.fingerprint != fingerprint:
                raise KeyReused
            return logged.reply
        reply = msgspec.json.encode(route.handler(request.command, uow))
        commands.put(request.command_id, LoggedCommand(type(request.command).__name__, fingerprint, reply))
        return reply


def _compute_fingerprint(request: Request) -> bytes:
    """Return a hash of the command and its caller, leaving out secrets and computed fields."""
    principal = request.context.principal
    subject = "" if principal is None else principal.subject
    # A fast hash of a password, stored next to the slow one, would defeat the purpose of the slow one.
    left_out = dict.fromkeys(getattr(request.command, "secrets", ()), "")
    left_out |= dict.fromkeys(getattr(request.command, "worked_out", ()), msgspec.UNSET)
    command = msgspec.structs.replace(request.command, **left_out) if left_out else request.command
    content = msgspec.json.encode((type(command).__name__, subject, command))
    return sha256(content).digest()

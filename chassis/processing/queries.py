"""Routes each query to its handler, and encodes the result or the refusal as a reply."""

import time
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple, cast

import msgspec
import structlog

from chassis import metrics
from chassis.bus import rpc
from chassis.bus.inbound import Inbound
from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import SYSTEM, Principal
from chassis.processing.faults import is_infrastructure_error
from chassis.refusal import Expired, Forbidden, Internal, MalformedRequest, Refusal, Unavailable
from contracts.naming import MAX_MESSAGE_BYTES
from contracts.rpc import Query, RequestType

log = structlog.get_logger()


class QueryRoute(NamedTuple):
    """A query type with its handler."""

    message: type[Query[Any]]
    handler: Callable[[Database, Context, Any], Any]


def answer[Q, A](message: RequestType[Q, A], handler: Callable[[Database, Principal, Q], A]) -> QueryRoute:
    """Declare the handler of a query that requires an authenticated caller."""
    return answer_in_context(
        message, lambda database, context, query: handler(database, context.require_principal(), query)
    )


def answer_anyone[Q, A](message: RequestType[Q, A], handler: Callable[[Database, Q], A]) -> QueryRoute:
    """Declare the handler of a public query, which needs no caller."""
    return answer_in_context(message, lambda database, _context, query: handler(database, query))


def answer_system[Q, A](
    message: RequestType[Q, A], handler: Callable[[Database, Context, Q], A]
) -> QueryRoute:
    """Declare the handler of a query that no user may send, only a part of the system."""

    def checked(database: Database, context: Context, query: Q) -> A:
        if not context.require_principal().has(SYSTEM):
            raise Forbidden
        return handler(database, context, query)

    return answer_in_context(message, checked)


def answer_in_context[Q, A](
    message: RequestType[Q, A], handler: Callable[[Database, Context, Q], A]
) -> QueryRoute:
    """Declare the handler of a query that needs the whole request context."""
    return QueryRoute(cast("type[Query[Any]]", message), handler)


class QueryProcessor:
    """Answers the queries of one service."""

    def __init__(self, service: str, routes: Sequence[QueryRoute]) -> None:
        self.service = service
        self.routes = {route.message.method: route for route in routes}
        self._decoders = {
            route.message.method: rpc.build_arguments_decoder(route.message) for route in routes
        }

    def process(self, database: Database, message: Inbound) -> bytes:
        """Handle one RPC query and return the body of the reply."""
        started = time.perf_counter()
        method = message.routing_key.rpartition(".")[2]
        try:
            context = Context.from_headers(message.headers)
            if context.is_expired(time.time()):
                raise Expired
            query = self._decode(method, message.body)
        except Refusal as refusal:
            return self._encode_refusal("unknown", refusal)
        try:
            body = msgspec.json.encode(self.routes[method].handler(database, context, query))
        except Exception as error:  # noqa: BLE001 - every caller gets an answer
            return self._encode_refusal(method, _to_refusal(error, method))
        finally:
            metrics.RPC_SECONDS.labels(self.service).observe(time.perf_counter() - started)
        reply = rpc.encode_result(body)
        if len(reply) > MAX_MESSAGE_BYTES:
            log.error("query.answer_too_large", method=method, size_bytes=len(reply))
            return self._encode_refusal(method, Internal())
        metrics.RPC_REQUESTS.labels(self.service, method, "ok").inc()
        return reply

    def _decode(self, method: str, body: bytes) -> Any:
        decoder = self._decoders.get(method)
        if decoder is None:
            raise MalformedRequest(f"there is no query {method}")
        return decoder(body)

    def _encode_refusal(self, method: str, refusal: Refusal) -> bytes:
        metrics.RPC_REQUESTS.labels(self.service, method, refusal.code).inc()
        return rpc.encode_refusal(refusal)


def _to_refusal(error: Exception, method: str) -> Refusal:
    """Return the refusal to send for an exception, and log the exception if it is not a refusal."""
    if isinstance(error, Refusal):
        return error
    if is_infrastructure_error(error):
        log.warning("query.unavailable", method=method, error=type(error).__name__)
        return Unavailable()
    log.error("query.failed", method=method, exc_info=error)
    return Internal()

"""A connection that sends several prepared statements with one system call.

psycopg's own pipeline sends each statement separately, which wakes the server each time, and waits after
BEGIN. This uses libpq through `psycopg.pq`; psycopg still converts the values and the errors.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import cached_property
from itertools import count
from typing import Any, NamedTuple

import psycopg
from psycopg import errors
from psycopg.abc import PQGen, Transformer
from psycopg.pq import ConnStatus, ExecStatus, TransactionStatus
from psycopg.pq.abc import PGresult

from chassis.data.parameters import BoundStatement
from chassis.data.psycopg_internals import HookedConnection, fetch_many, send

# For each connection; the server keeps a plan for each.
MAX_PREPARED = 100
Rows = list[tuple[Any, ...]]
_Key = tuple[bytes, tuple[int, ...]]
_statement_numbers = count()


class Statement(NamedTuple):
    """A statement to execute. Without `is_prepared`, the server plans it for each execution."""

    bound: BoundStatement
    is_prepared: bool = True


class _PendingRequest(NamedTuple):
    """A request in the pipeline, which has one result. `key` identifies its prepared statement."""

    key: _Key | None = None
    is_execution: bool = False


class PipeliningConnection(HookedConnection):
    """A psycopg connection that can send several statements in one round trip. Not thread-safe."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # The names of prepared statements; the one used last comes last.
        self._names: dict[_Key, bytes] = {}
        self._unused: list[bytes] = []
        self._deferred: list[Statement] = []
        self._is_deferring = False

    @cached_property
    def transformer(self) -> Transformer:
        """The converter between Python and PostgreSQL values, which caches its adapters."""
        return psycopg.adapt.Transformer(self)

    def run(self, statements: Sequence[Statement]) -> list[PGresult]:
        """Execute statements after those that were deferred, in one round trip. Raises: psycopg.Error."""
        before, self._deferred = self._deferred, []
        if not self.autocommit and self.pgconn.transaction_status == TransactionStatus.IDLE:
            before.insert(0, self._build_begin())
        try:
            sent = self._send([*before, *statements])
            results = self.wait(self._read_results(len(sent)))
        except BaseException:
            # The rest of these answers could be mistaken for the next ones.
            self.pgconn.finish()
            raise
        self._check(sent, results)
        executed = [result for each, result in zip(sent, results, strict=True) if each.is_execution]
        return executed[len(before) :]

    def run_or_defer(self, statement: Statement) -> None:
        """Execute a statement without a result, or queue it inside `deferring`. Raises: psycopg.Error."""
        if self._is_deferring:
            self._deferred.append(statement)
        else:
            self.run([statement])

    @contextmanager
    def deferring(self) -> Iterator[None]:
        """Queue the statements of `run_or_defer` until another statement runs or the block ends."""
        was_deferring, self._is_deferring = self._is_deferring, True
        try:
            yield
            self._run_deferred()
        finally:
            self._is_deferring, self._deferred = was_deferring, []

    def rows(self, result: PGresult) -> Rows:
        """Return the rows of a result."""
        self.transformer.set_pgresult(result)
        try:
            return self.transformer.load_rows(0, result.ntuples, tuple)
        finally:
            self.transformer.set_pgresult(None)

    def cursor(self, *args: Any, **kwargs: Any) -> Any:
        """Send any deferred statements, then return a psycopg cursor."""
        self._run_deferred()
        return super().cursor(*args, **kwargs)

    def on_deallocate_all(self) -> None:
        """Forget the prepared statements, which the server no longer has."""
        self._names.clear()

    def _run_deferred(self) -> None:
        if self._deferred:
            self.run([])

    def _build_begin(self) -> Statement:
        """Return the BEGIN statement."""
        return Statement(BoundStatement(self.begin_command(), (), (), ()))

    def _send(self, statements: Sequence[Statement]) -> list[_PendingRequest]:
        """Put the statements into libpq's buffer."""
        server = self.pgconn
        server.enter_pipeline_mode()
        sent = [_PendingRequest() for _ in self._unused]
        while self._unused:
            server.send_close_prepared(self._unused.pop())
        for (sql, values, types, formats), is_prepared in statements:
            key = (sql, types) if is_prepared else None
            if key is None:
                server.send_query_params(sql, values, types, formats)
            else:
                name = self._names.pop(key, None)
                if name is None:
                    name = b"direct_%d" % next(_statement_numbers)
                    server.send_prepare(name, sql, types)
                    sent.append(_PendingRequest(key))
                self._names[key] = name
                server.send_query_prepared(name, values, formats)
            sent.append(_PendingRequest(key, is_execution=True))
        server.pipeline_sync()
        while len(self._names) > MAX_PREPARED:
            self._evict(next(iter(self._names)))
        return sent

    def _read_results(self, number: int) -> PQGen[list[PGresult]]:
        """Flush the buffer and return `number` results. Raises: psycopg.Error if the connection is lost."""
        server = self.pgconn
        yield from send(server)
        results: list[PGresult] = []
        # The last one marks the end of the pipeline.
        for _ in range(number + 1):
            found = yield from fetch_many(server)
            if not found:
                raise psycopg.OperationalError("the connection is lost")
            if found[0].status == ExecStatus.FATAL_ERROR and server.status == ConnStatus.BAD:
                raise errors.error_from_result(found[0])
            results.append(found[0])
        server.exit_pipeline_mode()
        return results[:-1]

    def _check(self, sent: Sequence[_PendingRequest], results: Sequence[PGresult]) -> None:
        """Raise the first error, and forget the prepared statements that the server skipped after it."""
        for at, result in enumerate(results):
            if result.status == ExecStatus.FATAL_ERROR:
                for each in sent[at:]:
                    self._evict(each.key)
                raise errors.error_from_result(result)

    def _evict(self, key: _Key | None) -> None:
        """Remove a prepared statement from the cache, and mark its name as unused."""
        if key is not None and (name := self._names.pop(key, None)):
            self._unused.append(name)

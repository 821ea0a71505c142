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

from chassis.data.parameters import Bound
from chassis.data.psycopg_internals import HookedConnection, fetch_many, send

# For each connection; the server keeps a plan for each.
MOST_PREPARED = 100
Rows = list[tuple[Any, ...]]
_Key = tuple[bytes, tuple[int, ...]]
_numbers = count()


class Statement(NamedTuple):
    """What to execute. Unless it `is_prepared`, the server plans it anew for its values."""

    bound: Bound
    is_prepared: bool = True


class _Sent(NamedTuple):
    """A request to the server, which answers each with one result; `key` is that of a prepared statement."""

    key: _Key | None = None
    is_execution: bool = False


class PipeliningConnection(HookedConnection):
    """One thread at a time may use it."""

    def __init__(self, *arguments: Any, **named: Any) -> None:
        super().__init__(*arguments, **named)
        # The names of prepared statements; the one used last comes last.
        self._names: dict[_Key, bytes] = {}
        self._unused: list[bytes] = []
        self._deferred: list[Statement] = []
        self._is_deferring = False

    @cached_property
    def transformer(self) -> Transformer:
        """What converts values; it remembers how, for each type."""
        return psycopg.adapt.Transformer(self)

    def run(self, statements: Sequence[Statement]) -> list[PGresult]:
        """Execute statements after those that were deferred, in one round trip. Raises: psycopg.Error."""
        before, self._deferred = self._deferred, []
        if not self.autocommit and self.pgconn.transaction_status == TransactionStatus.IDLE:
            before.insert(0, self._begin())
        try:
            sent = self._send([*before, *statements])
            results = self.wait(self._results(len(sent)))
        except BaseException:
            # The rest of these answers could be mistaken for the next ones.
            self.pgconn.finish()
            raise
        self._check(sent, results)
        executed = [result for each, result in zip(sent, results, strict=True) if each.is_execution]
        return executed[len(before) :]

    def run_or_defer(self, statement: Statement) -> None:
        """Execute a statement whose result nobody needs. Raises: psycopg.Error."""
        if self._is_deferring:
            self._deferred.append(statement)
        else:
            self.run([statement])

    @contextmanager
    def deferring(self) -> Iterator[None]:
        """Send the statements of `run_or_defer` with the next other one, or at the end of the block."""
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

    def cursor(self, *arguments: Any, **named: Any) -> Any:
        """Return a cursor of psycopg, whose statements come after those that were deferred."""
        self._run_deferred()
        return super().cursor(*arguments, **named)

    def on_deallocate_all(self) -> None:
        """Forget the prepared statements, which the server no longer has."""
        self._names.clear()

    def _run_deferred(self) -> None:
        if self._deferred:
            self.run([])

    def _begin(self) -> Statement:
        return Statement(Bound(self.begin_command(), (), (), ()))

    def _send(self, statements: Sequence[Statement]) -> list[_Sent]:
        """Put the statements into libpq's buffer."""
        server = self.pgconn
        server.enter_pipeline_mode()
        sent = [_Sent() for _ in self._unused]
        while self._unused:
            server.send_close_prepared(self._unused.pop())
        for (sql, values, types, formats), is_prepared in statements:
            key = (sql, types) if is_prepared else None
            if key is None:
                server.send_query_params(sql, values, types, formats)
            else:
                name = self._names.pop(key, None)
                if name is None:
                    name = b"direct_%d" % next(_numbers)
                    server.send_prepare(name, sql, types)
                    sent.append(_Sent(key))
                self._names[key] = name
                server.send_query_prepared(name, values, formats)
            sent.append(_Sent(key, is_execution=True))
        server.pipeline_sync()
        while len(self._names) > MOST_PREPARED:
            self._forget(next(iter(self._names)))
        return sent

    def _results(self, number: int) -> PQGen[list[PGresult]]:
        """Send the buffer and return so many results. Raises: psycopg.Error if the connection has ended."""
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

    def _check(self, sent: Sequence[_Sent], results: Sequence[PGresult]) -> None:
        """Raise the first error. The server has skipped what follows it, also preparations."""
        for at, result in enumerate(results):
            if result.status == ExecStatus.FATAL_ERROR:
                for each in sent[at:]:
                    self._forget(each.key)
                raise errors.error_from_result(result)

    def _forget(self, key: _Key | None) -> None:
        if key is not None and (name := self._names.pop(key, None)):
            self._unused.append(name)

"""Gives a demo cell a past: copies of its archived cases, with all that the services keep about them."""

import itertools
import math
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from functools import partial

import psycopg
from psycopg import sql

from contracts.retention import get_period
from tools.bench.aged.copies import Copy, Originals, Row, find_ids, read_columns
from tools.bench.figures import list_summing_statements

YEARS = 10
_CASES_A_BATCH, _CONNECTIONS = 5_000, 8
_OF_CASE = "case_id::text = ANY(%(ids)s)"
_OF_ORDER = "order_id::text = ANY(%(ids)s)"
# Sent messages and their records in the inboxes are pruned after a day.
_CHASSIS = {"inbox_cursor": "aggregate = ANY(%(ids)s)"}
_COMMANDS = {"command_log": "convert_from(reply, 'UTF8') ~ array_to_string(%(ids)s::text[], '|')"}
# Which rows belong to the cases, orders and files in `ids`; referenced tables come first.
TABLES = {
    "intake": {
        **dict.fromkeys(
            ("cases", "case_timeline", "case_words", "case_salt", "case_seal", "figure_case"), _OF_CASE
        ),
        **_CHASSIS,
        **_COMMANDS,
    },
    "dispatch": {
        **dict.fromkeys(("work_order", "work_order_case", "work_order_told", "deadline"), _OF_CASE),
        **dict.fromkeys(("work_order_part", "work_order_result", "work_order_timeline"), _OF_ORDER),
        **_CHASSIS,
        **_COMMANDS,
    },
    "notify": {**dict.fromkeys(("message", "case_circle", "case_subject"), _OF_CASE), **_CHASSIS},
    "governance": {"reported_case": _OF_CASE, **_CHASSIS},
    "gateway": {"uploads": "media_id::text = ANY(%(ids)s)"},
}
_SERVICES = (*TABLES, "registry")
# A day's messages are left for the nightly job.
_KEPT = {"message": get_period("notify", "message") + timedelta(days=1)}
_ARCHIVED = """
SELECT case_id::text, number, documents::text FROM cases
WHERE state = 'archived' AND incident_id IS NULL AND split_with = '[]' AND right(number, 6) < '100000'
ORDER BY number
"""
_ORDERS = f"SELECT id::text FROM work_order WHERE {_OF_CASE}"  # noqa: S608 - a constant
_STAFF = """SELECT account_id::text FROM account WHERE roles <> '["resident"]'"""
# For each case, somebody has looked at a phone number. The trigger links each entry into the audit chain.
_REVEALS = """
INSERT INTO reveal (at, person_id, revealed_to, fields, reason)
SELECT now() - make_interval(days => days), persons[1 + (n * %(cases)s + i) %% cardinality(persons)],
    %(by)s, '{phone}', '回访 return visit'
FROM (SELECT array_agg(person_id) AS persons FROM person) AS register,
    unnest(%(numbers)s::bigint[], %(days)s::integer[]) AS copy (n, days), generate_series(1, %(cases)s) AS i
"""
_IS_UNSIGNED = "SELECT EXISTS (SELECT FROM case_seal WHERE log_index IS NULL)"
_SIGNED_WITHIN_S = 3600.0


class Past:
    """Adds cases to a running demo cell, back in time at the rate of `cases` in ten years.

    `url_of` returns the URL of a service's database.
    """

    def __init__(self, url_of: Callable[[str], str], *, cases: int) -> None:
        self._url_of = url_of
        with self._connect("registry") as registry:
            self._staff = {each for (each,) in registry.execute(_STAFF)}
        with self._connect("intake") as intake:
            archived = intake.execute(_ARCHIVED).fetchall()
        self._numbers = [number for _, number, _ in archived]
        self._ids = [each for case_id, _, files in archived for each in (case_id, *find_ids(files))]
        with self._connect("dispatch") as dispatch:
            self._ids += [each for (each,) in dispatch.execute(_ORDERS, {"ids": self._ids})]
        self._originals = {service: self._read_originals(service) for service in TABLES}
        self._days_a_copy = 365 * YEARS * len(archived) / cases
        self._copies = 0

    def extend_to(self, cases: int) -> None:
        """Add earlier cases until at least so many have been added, and let the cell catch up."""
        numbers = range(self._copies + 1, math.ceil(cases / len(self._numbers)) + 1)
        copies = [Copy(each, math.ceil(each * self._days_a_copy)) for each in reversed(numbers)]
        self._copies += len(copies)
        size = max(1, _CASES_A_BATCH // len(self._numbers))
        batches = [copies[start : start + size] for start in range(0, len(copies), size)]
        with ThreadPoolExecutor(_CONNECTIONS) as pool:
            list(pool.map(self._insert, itertools.product(batches[:1], _SERVICES)))
            # The running services would keep their plans for nearly empty tables.
            list(pool.map(partial(self._execute, "ANALYZE"), _SERVICES))
            list(pool.map(self._insert, itertools.product(batches[1:], _SERVICES)))
            with self._connect("intake") as intake:
                _sum_up_figures(intake)
                _wait_until_signed(intake)
            # Otherwise autovacuum would do this during the measurement.
            list(pool.map(partial(self._execute, "VACUUM (ANALYZE)"), _SERVICES))

    def _insert(self, batch: tuple[Sequence[Copy], str]) -> None:
        copies, service = batch
        with self._connect(service) as connection, connection.transaction():
            for originals in self._originals.get(service, ()):
                originals.insert(connection, copies)
            if service == "registry":
                given = {"numbers": [each.number for each in copies], "days": [each.days for each in copies]}
                connection.execute(_REVEALS, given | {"cases": len(self._numbers), "by": min(self._staff)})

    def _execute(self, statement: str, service: str) -> None:
        with self._connect(service) as connection:
            connection.execute(statement)

    def _read_originals(self, service: str) -> list[Originals]:
        with self._connect(service) as connection:
            return [
                Originals(
                    table,
                    read_columns(connection, table),
                    self._read_rows(connection, table, condition),
                    shared=self._staff,
                    case_numbers=self._numbers,
                    kept=_KEPT.get(table),
                )
                for table, condition in TABLES[service].items()
            ]

    def _read_rows(self, connection: psycopg.Connection, table: str, condition: str) -> list[Row]:
        select = sql.SQL("SELECT to_jsonb(stored) FROM {} AS stored WHERE {}")
        found = connection.execute(
            select.format(sql.Identifier(table), sql.SQL(condition)), {"ids": self._ids}
        )
        # Intake appends the copied seals to its log itself.
        return [row | {"log_index": None} if table == "case_seal" else row for (row,) in found]

    def _connect(self, service: str) -> psycopg.Connection:
        connection = psycopg.connect(self._url_of(service), autocommit=True)
        connection.execute("SET statement_timeout = 0; SET maintenance_work_mem = '256MB'")
        return connection


def _sum_up_figures(connection: psycopg.Connection) -> None:
    with connection.transaction():
        connection.execute("SELECT FROM figure_cursor FOR UPDATE")
        connection.execute("DELETE FROM figure_sum; DELETE FROM figure_month")
        for statement in list_summing_statements():
            connection.execute(statement)


def _wait_until_signed(connection: psycopg.Connection) -> None:
    until = time.monotonic() + _SIGNED_WITHIN_S
    while connection.execute(_IS_UNSIGNED).fetchone() == (True,):
        if time.monotonic() > until:
            raise TimeoutError("Intake does not append the seals to the archive's log. Read its log file.")
        time.sleep(1)

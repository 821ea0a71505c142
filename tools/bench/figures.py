"""`./qiaotou bench figures bulletin`: figures, rankings and the cases behind them, and a month's bulletin.

SQL statements create the cases, tallies and sums, because the projection would need an hour for a year of
them. The measured queries are those of intake.
"""

import multiprocessing
import time
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing, contextmanager
from datetime import date, timedelta
from functools import partial
from itertools import chain
from random import Random
from typing import Any

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.local_time import add_months
from chassis.principal import Principal
from contracts.intake.bulletin import GetBulletin
from contracts.intake.queries import GetFigures, RankCommunities
from contracts.intake.table import GetTablePage
from contracts.vocabulary import Role
from gateway.bulletin.document import write_document
from gateway.bulletin.templates import BUILT_IN
from ops.runtime.display import Display
from ops.servers.servers import Servers
from services.intake.bulletin.queries import get_bulletin
from services.intake.figures import queries
from services.intake.figures.formulas import Figure
from services.intake.figures.tally import COUNTERS, Scope
from services.intake.table.queries import get_table_page
from tools.bench.benchmark import Options, Row, print_latencies, summarise_latency
from tools.bench.cells import run_new_cell

CASES, CONNECTIONS, SECONDS = 1_000_000, 8, 30.0
BULLETIN_CASES, GOAL_BULLETIN_S = 100_000, 5.0
BEGIN = date(2025, 1, 1)
DAYS = 365
# Loading a million cases takes minutes.
_TIMEOUT_S = 3600.0
_INSPECTOR = Principal(subject="bench", roles=frozenset({Role.INSPECTOR}))
_CONTEXT = Context(principal=_INSPECTOR, correlation_id="bench")

# A case: its day, place, category and department by its number; nearly all closed, a few overdue.
_CASES = """
INSERT INTO cases (case_id, number, state, community, grid, text, address, occurred_at, channel, reported_by,
    reported_at, updated_at, state_since, cycle, escalation, co_handlers, documents, version, emitted)
SELECT ('00000000-0000-7000-8000-' || lpad(to_hex(i), 12, '0'))::uuid, 'bench-' || i, 'classified', g.parent,
    g.code, 'bench', '', at, 'app', 'grid_worker', at, at, at, 1, 0, '[]', '[]', 1, 1
FROM generate_series(CAST(1 AS bigint), :cases) AS i
CROSS JOIN LATERAL (SELECT CAST(:begin AS timestamptz) + (i * 7919 % :days) * interval '1 day' AS at) AS t
JOIN (SELECT code, parent, row_number() OVER (ORDER BY code) - 1 AS n FROM places WHERE tier = 'grid') AS g
    ON g.n = i * 31 % (SELECT count(*) FROM places WHERE tier = 'grid')
"""
_TALLIES = """
INSERT INTO figure_case (case_id, day, community, grid, department, category, due_at, runs, tally, {counters})
SELECT c.case_id, CAST(c.reported_at AS date), c.community, c.grid, k.department, k.code,
    c.reported_at + interval '5 days', i % 33 = 0, jsonb_build_object('state', c.state), {values}
FROM (SELECT *, CAST(substr(number, 7) AS bigint) AS i FROM cases WHERE number LIKE 'bench-%') AS c
JOIN (SELECT code, department, row_number() OVER (ORDER BY code) - 1 AS n FROM categories) AS k
    ON k.n = i * 17 % (SELECT count(*) FROM categories)
"""
# Every second case names an estate, and every third belongs to a recurring problem.
_GROUPINGS = (
    "INSERT INTO case_estate SELECT case_id, md5(grid), grid FROM cases WHERE number ~ '[02468]$'",
    """
    INSERT INTO recurring_problem (problem_id, place, case_ids, pinned, decisions)
    SELECT gen_random_uuid(), '', jsonb_agg(case_id), '[]', '[]' FROM cases WHERE number ~ '[123]$'
    GROUP BY grid, right(number, 2)
    """,
)
_VALUES = {
    "headline": "(i % 5 < 4)::int",
    "headline_closed": "(i % 5 < 4 AND i % 33 > 0)::int",
    "others": "(i % 5 = 4)::int",
    "fell_due": "(i % 33 > 0)::int",
    "on_time": "(i % 33 > 2)::int",
    "reworked": "(i % 20 = 0)::int",
    "satisfied": "(i % 10 > 0)::int",
    "unreachable": "0",
    **dict.fromkeys(("disputes", "disputes_closed", "petitions", "petitions_closed", "spot"), "0"),
}
_SUMS = """
INSERT INTO figure_sum (scope, grp, day, {counters})
SELECT '{scope}', CAST({group} AS text), day, {sums} FROM figure_case WHERE {group} IS NOT NULL GROUP BY 2, 3
"""
_MONTHS = """
INSERT INTO figure_month (scope, grp, month, {counters})
SELECT scope, grp, CAST(date_trunc('month', day) AS date), {sums} FROM figure_sum GROUP BY 1, 2, 3
"""
_GROUPS = {
    Scope.DISTRICT: "'*'",
    Scope.COMMUNITY: "community",
    Scope.GRID: "grid",
    Scope.DEPARTMENT: "department",
    Scope.CATEGORY: "category",
}
_TABLES = "cases, figure_case, figure_sum, figure_month, case_estate, recurring_problem"


def run(options: Options) -> Iterator[Row]:
    """Query intake's database from several processes at once."""
    cases, spent = options.cases or CASES, defaultdict(list)
    with (
        _run_filled_cell(options.display, cases) as url,
        ProcessPoolExecutor(CONNECTIONS, mp_context=multiprocessing.get_context("spawn")) as clients,
    ):
        for kind, took in chain.from_iterable(clients.map(partial(_run_client, url), range(CONNECTIONS))):
            spent[kind].append(took)
    latencies = [summarise_latency(kind, spent[kind]) for kind in sorted(spent)]
    print_latencies(options.display, "Figures", latencies)
    times = [each.p95_ms for each in latencies]
    yield Row(
        f"public figures over {cases:,} cases, from {CONNECTIONS} database connections without a pause",
        f"p95 {min(times):.0f} to {max(times):.0f} ms",
    )


def run_bulletin(options: Options) -> Iterator[Row]:
    """Time the bulletin of a generated year's last month: reading its facts, and writing its Word file."""
    cases = options.cases or BULLETIN_CASES
    last_month = GetBulletin(since=add_months(BEGIN, 11), until=add_months(BEGIN, 12))
    with (
        _run_filled_cell(options.display, cases) as url,
        closing(Database(url, source="intake", pool_size=1)) as database,
    ):
        began = time.perf_counter()
        found = get_bulletin(database, _INSPECTOR, last_month)
        write_document(found, BUILT_IN.read_bytes())
        seconds = time.perf_counter() - began
    assert found.estates and found.problems and found.overdue.rows, "no section may be left out"  # noqa: PT018
    measures = f"a month's bulletin with its Word file, of {cases:,} cases in the year"
    yield Row(measures, f"{seconds:.1f} s", seconds > GOAL_BULLETIN_S)


@contextmanager
def _run_filled_cell(display: Display, cases: int) -> Iterator[str]:
    """Run a new cell with this many generated cases, and yield the URL of intake's database."""
    with run_new_cell("figures", display) as cell:
        url = Servers(cell).databases.url("intake")
        with display.stage(f"{cases:,} cases are written"):
            load(url, cases)
        yield url


def load(url: str, cases: int) -> None:
    """Write matching cases, tallies and sums."""
    database = Database(url, source="intake", timeout_s=_TIMEOUT_S)
    counters = ", ".join(COUNTERS)
    values = ", ".join(_VALUES.get(name, "1") for name in COUNTERS)
    with closing(database), database.engine.begin() as connection:
        connection.execute(sa.text(f"TRUNCATE {_TABLES}"))
        given = {"cases": cases, "begin": BEGIN.isoformat(), "days": DAYS}
        connection.execute(sa.text(_CASES), given)
        connection.execute(sa.text(_TALLIES.format(counters=counters, values=values)))
        for statement in (*_list_summing_statements(), *_GROUPINGS):
            connection.execute(sa.text(statement))
    with (
        closing(Database(url, timeout_s=_TIMEOUT_S)) as fresh,
        fresh.engine.connect().execution_options(isolation_level="AUTOCOMMIT") as connection,
    ):
        connection.execute(sa.text(f"VACUUM (ANALYZE) {_TABLES}"))


def _list_summing_statements() -> list[str]:
    """Return the SQL that adds up the cases' counters by day for each scope, and then the days by month."""
    names = {"counters": ", ".join(COUNTERS), "sums": ", ".join(f"sum({name})" for name in COUNTERS)}
    days = [_SUMS.format(scope=scope.value, group=group, **names) for scope, group in _GROUPS.items()]
    return [*days, _MONTHS.format(**names)]


def _run_client(url: str, seed: int) -> list[tuple[str, float]]:
    random, database, spent = Random(seed), Database(url, source="intake", pool_size=1), []
    until = time.monotonic() + SECONDS
    with closing(database):
        while time.monotonic() < until:
            kind, ask = random.choice(_QUESTIONS)
            period = _draw_period(random)
            began = time.perf_counter()
            ask(database, random, period)
            spent.append((kind, time.perf_counter() - began))
    return spent


def _draw_period(random: Random) -> Any:
    days = random.choice((7, 30, 90, 183, DAYS))
    since = BEGIN + timedelta(days=random.randrange(DAYS - days + 1))
    return {"since": since, "until": since + timedelta(days=days)}


def _make_figures_query(scope: Scope) -> Any:
    """Return a function that queries the figures of this scope."""

    def ask(database: Database, _: Random, period: Any) -> None:
        queries.get_figures(database, _CONTEXT, GetFigures(scope=scope, **period))

    return ask


def _query_ranking(database: Database, _: Random, period: Any) -> None:
    queries.get_ranking(database, RankCommunities(**period))


def _query_figure_cases(database: Database, random: Random, period: Any) -> None:
    """Fetch the first page of the cases behind a random figure of a random community."""
    place: Any = {"scope": "community", "group": f"c{random.randint(1, 38):02}"}
    query = GetTablePage(figure=random.choice(list(Figure)), **place, **period)
    get_table_page(database, _INSPECTOR, query)


_QUESTIONS: tuple[tuple[str, Any], ...] = (
    *((f"figures by {scope}", _make_figures_query(scope)) for scope in Scope if scope is not Scope.UNIT),
    ("ranking", _query_ranking),
    ("cases behind a figure", _query_figure_cases),
)

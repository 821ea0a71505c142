"""`python -m tools.bench.overview`: measures the CPU cost of one overview query with 100,000 open cases.

The cases are written into a running cell's database and removed afterwards. CPU time is measured instead of
wall time, because the machine may have other load.
"""

import time
from collections.abc import Callable
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import click
import psutil
import sqlalchemy as sa
from rich.console import Console

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from ops.cell import DEFAULT_FOLDER, Cell
from ops.servers.servers import Servers
from services.intake.figures import models
from services.intake.figures.tally import COUNTERS
from services.intake.overview.queries import compute_overview

CASES, TIMES = 100_000, 20
# Due times cover two weeks, and a seventh of them have passed.
_CURRENT = sa.text("""
INSERT INTO current_case (case_id, state, community, grid, department, due_at, reported_at)
SELECT gen_random_uuid(), (ARRAY['reported', 'classified', 'in_progress', 'answered', 'checked'])[1 + n % 5],
    parent, code, (ARRAY['CGJ', 'ZJJ', 'GRS', 'SCJ', 'GAJ'])[1 + n % 5],
    cell_now() + (n % 2000 - 300) * interval '10 minutes', cell_now()
FROM generate_series(1, :cases) AS n
JOIN (
    SELECT code, parent, row_number() OVER () - 1 AS place, count(*) OVER () AS places
    FROM places WHERE tier = 'grid'
) AS grid ON n % places = place
""")
_TALLIES = (
    sa.text("""
SELECT gen_random_uuid() AS case_id, CAST(cell_now() AS date) - n % 150 AS day, '' AS community, '' AS grid,
    (ARRAY['CGJ', 'ZJJ', 'GRS', 'SCJ', 'GAJ'])[1 + n % 5] AS department,
    cell_now() + (n % 2000 - 300) * interval '10 minutes' AS due_at, true AS runs, jsonb '{}' AS tally
FROM generate_series(1, :cases) AS n
""")
    .columns(
        *map(sa.column, ("case_id", "day", "community", "grid", "department", "due_at", "runs", "tally"))
    )
    .subquery()
)
_COUNTED = sa.insert(models.cases).from_select(
    [*_TALLIES.c.keys(), *COUNTERS], sa.select(_TALLIES, *(sa.literal(0).label(name) for name in COUNTERS))
)


@click.command()
@click.option("--cell", "folder", default=DEFAULT_FOLDER, type=click.Path(path_type=Path), help="Its folder.")
def main(folder: Path) -> None:
    """Measure an overview in a cell that is running."""
    database = Database(Servers(Cell(folder)).databases.url("intake"), source="intake", timeout_s=600)
    with closing(database), database.engine.connect() as connection, connection.begin() as kept:
        for statement in (_CURRENT, _COUNTED):
            connection.execute(statement, {"cases": CASES})
        connection.execute(sa.text("ANALYZE current_case, figure_case"))
        now = cell_now(connection) + timedelta(seconds=1)
        server = psutil.Process(connection.scalar(sa.text("SELECT pg_backend_pid()")))
        spent_ms = _measure_cpu_ms(lambda: compute_overview(connection, now=now), server)
        kept.rollback()
    Console(highlight=False).print(
        f"an overview of {CASES:,} open cases: [bold]{spent_ms:.0f} ms[/bold] of CPU"
    )


def _measure_cpu_ms(ask: Callable[[], object], server: psutil.Process) -> float:
    """Return the CPU milliseconds of one call, in this process and in PostgreSQL."""
    ask()
    began = time.process_time() + sum(server.cpu_times()[:2])
    for _ in range(TIMES):
        ask()
    return float(1000 * (time.process_time() + sum(server.cpu_times()[:2]) - began) / TIMES)


if __name__ == "__main__":
    main()

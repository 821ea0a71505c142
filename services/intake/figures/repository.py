"""SQL with which the projection updates the figures."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import bulk
from chassis.data.sql import equals_any
from contracts.categories import Purpose, Traits
from contracts.procedures import Procedure
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.model import tables
from services.intake.case.model.expressions import IS_COMPLAINT, IS_CONFIDENTIAL
from services.intake.case.store.repository import Timeline
from services.intake.case.store.timeline_feed import TimelineReader
from services.intake.figures.cohorts import CountedAs
from services.intake.figures.models import cases, cursor, months, sums
from services.intake.figures.tally import COUNTERS, NO_PLACE, Attribution, Scope, Tally, compute_counters
from services.intake.reference.regrouping import WITH_HOMES
from services.intake.reference.repository import CategoryStore

_ENTRIES = (
    "JOIN unnest(%(ids)s::uuid[], %(positions)s::int[]) AS counted (id, last) "
    "ON id = case_id AND position > last ORDER BY case_id, position"
)
_TALLIES = sa.text("SELECT tally::text FROM figure_case WHERE case_id = ANY(:ids)")
c = tables.cases.c
_PLACES = sa.select(
    c.case_id, c.community, c.grid, IS_CONFIDENTIAL, IS_COMPLAINT.label("is_complaint"), c.stated_traits
).where(equals_any(c.case_id, "ids"))
_HOMES = sa.text(f"""
SELECT case_id, home_community, home_grid FROM cases {WITH_HOMES}
WHERE case_id = ANY(:ids) AND home_grid IS NOT NULL
""")  # noqa: S608
_OUTDATED = sa.text("SELECT case_id FROM figure_case WHERE outdated LIMIT :limit")
_LOCK = sa.text("SELECT FROM figure_cursor FOR UPDATE")
_KEEP_CASE = "ON CONFLICT (case_id) DO UPDATE SET " + ", ".join(
    f"{column.name} = EXCLUDED.{column.name}" for column in cases.columns if column.name != "case_id"
)
_RESET = ("TRUNCATE figure_case, figure_sum, figure_month", "UPDATE figure_cursor SET below = 0")

_tallies = msgspec.json.Decoder(Tally)
Cell = tuple[Scope, str, date]
FOLLOWER = TimelineReader(cursor)


def load_new_entries(connection: Connection, after: Mapping[UUID, int]) -> list[Entry]:
    """Return each case's timeline entries after the given position, in order.

    This reads past the window, because the later of two transactions on a case may have the lower id.
    """
    return Timeline.read(connection, _ENTRIES, {"ids": list(after), "positions": list(after.values())})


def load_tallies(connection: Connection, case_ids: Sequence[UUID]) -> dict[UUID, Tally]:
    """Return the stored tallies of cases."""
    found = connection.execute(_TALLIES, {"ids": list(case_ids)})
    return {tally.case_id: tally for tally in (_tallies.decode(row[0]) for row in found)}


def load_attributions(connection: Connection, case_ids: Sequence[UUID]) -> dict[UUID, Attribution]:
    """Return what each case counts for; its grid is its building's present one.

    A confidential case counts for no place, because a place's daily count would show where its reporter
    lives.
    """
    rows = connection.execute(_PLACES, {"ids": list(case_ids)}).all()
    common = find_common_complaint_code(connection) if any(row.is_complaint for row in rows) else None
    homes = {case_id: home for case_id, *home in connection.execute(_HOMES, {"ids": list(case_ids)})}
    found = {}
    for case_id, *place, is_confidential, is_complaint, stated_traits in rows:
        community, grid = homes.get(case_id, place)
        traits = msgspec.convert(stated_traits or {}, Traits)
        found[case_id] = Attribution(
            community=NO_PLACE if is_confidential else community,
            grid=NO_PLACE if is_confidential else grid,
            district_only=is_complaint,
            counted_as=CountedAs.of(traits),
            common_category=common if traits.procedure is Procedure.COMPLAINT else None,
        )
    return found


def find_common_complaint_code(connection: Connection) -> str | None:
    """Return the code under which all complaints about staff are counted: that of their default category."""
    known = CategoryStore.read(connection, "ORDER BY valid_to DESC, valid_from DESC, code", {})
    return next((each.code for each in known if each.traits.serves(Purpose.STAFF_COMPLAINT)), None)


def list_outdated(connection: Connection, *, limit: int) -> list[UUID]:
    """Return cases that a migration has marked to be counted again."""
    return list(connection.scalars(_OUTDATED, {"limit": limit}))


def lock(connection: Connection) -> None:
    """Keep other processes from counting until this transaction ends."""
    connection.execute(_LOCK)


def save(connection: Connection, counted: Iterable[Tally]) -> None:
    """Insert or update the tallies of cases."""
    bulk.insert(connection, cases, [_build_tally_row(tally) for tally in counted], on_conflict=_KEEP_CASE)


def add(connection: Connection, deltas: Mapping[Cell, Mapping[str, int]]) -> None:
    """Add deltas to the daily and monthly sums of each group."""
    _add_to_sums(connection, sums, "day", deltas)
    by_month: dict[Cell, Counter[str]] = defaultdict(Counter)
    for (scope, group, day), changes in deltas.items():
        by_month[scope, group, day.replace(day=1)].update(changes)
    _add_to_sums(connection, months, "month", by_month)


def reset(connection: Connection) -> None:
    """Delete all figures and rewind the cursor to the first entry."""
    for statement in _RESET:
        connection.execute(sa.text(statement))


def _add_to_sums(
    connection: Connection, table: sa.Table, time: str, deltas: Mapping[Cell, Mapping[str, int]]
) -> None:
    """Add deltas to the rows of one table of sums; `time` names the table's date column."""
    added = [
        {"scope": scope, "grp": group, time: when} | {name: changes.get(name, 0) for name in COUNTERS}
        for (scope, group, when), changes in sorted(deltas.items())
        if any(changes.values())
    ]
    to_what_is_there = ", ".join(f"{name} = {table.name}.{name} + EXCLUDED.{name}" for name in COUNTERS)
    on_conflict = f"ON CONFLICT (scope, {time}, grp) DO UPDATE SET {to_what_is_there}"
    bulk.insert(connection, table, added, on_conflict=on_conflict)


def _build_tally_row(tally: Tally) -> dict[str, object]:
    counters = compute_counters(tally)
    return {
        "case_id": tally.case_id,
        "day": tally.day,
        "community": tally.community,
        "grid": tally.grid,
        "department": tally.department,
        "category": tally.category,
        "due_at": tally.due_at,
        "runs": tally.runs,
        **{name: counters.get(name, 0) for name in COUNTERS},
        "tally": tally,
        "missed_by": tally.misses,
    }

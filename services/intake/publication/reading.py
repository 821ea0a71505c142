"""SQL that reads the content of a publication, all from one snapshot."""

from collections import ChainMap
from collections.abc import Iterator, Mapping
from datetime import datetime
from itertools import groupby

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import text_at
from chassis.local_time import SHANGHAI
from contracts.procedures import Procedure
from services.intake.archive.log import format_time
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.model import tables
from services.intake.case.model.expressions import IS_COMPLAINT, IS_PUBLIC
from services.intake.figures import models as figures
from services.intake.figures.cohorts import CountedAs
from services.intake.figures.reads import Period, load_grid_communities
from services.intake.figures.repository import find_common_complaint_code
from services.intake.publication.lines import Line, Origin, build_case_lines
from services.intake.reference.public_categories import load_public_params
from services.intake.reference.regrouping import Regrouping
from services.intake.reference.repository import CategoryStore

c, _ENTRY, _SEAL, _FIGURE = tables.cases.c, tables.timeline.c, tables.seals.c, figures.cases.c
_IN_PERIOD = sa.and_(c.reported_at >= sa.bindparam("begin"), c.reported_at < sa.bindparam("end"))
_COUNTED_AS = text_at(_FIGURE.tally, "counted_as")
_LIVES = (
    sa.select(c.number, sa.case((IS_PUBLIC, _FIGURE.grid)), c.reporter_id.is_(None), IS_COMPLAINT)
    .add_columns(c.category, _FIGURE.category, _COUNTED_AS)
    .add_columns(*(_ENTRY[name] for name in Entry.__struct_fields__))
    .join_from(tables.cases, tables.timeline, _ENTRY.case_id == c.case_id)
    .join(figures.cases, _FIGURE.case_id == c.case_id)
    .where(_IN_PERIOD)
    .order_by(c.number, _ENTRY.position)
)
_ABOVE_GRIDS = sa.text(
    "SELECT code, tier, parent FROM places WHERE tier IN ('district', 'street', 'community')"
)
_BEHIND = (
    sa.select(sa.func.count())
    .outerjoin_from(tables.cases, figures.cases, _FIGURE.case_id == c.case_id)
    .where(_IN_PERIOD, sa.cast(text_at(_FIGURE.tally, "position"), sa.Integer).is_distinct_from(c.version))
)
_SEALS = (
    sa.select(c.case_id, c.number, _SEAL.sealed_at, _SEAL.commitments, _SEAL.seal)
    .join_from(tables.cases, tables.seals, _SEAL.case_id == c.case_id)
    .where(_IN_PERIOD, _SEAL.log_index.is_not(None))
    .order_by(_SEAL.log_index)
)
_LOG = sa.text("SELECT log_index, case_id, seal FROM case_seal WHERE log_index < :size ORDER BY log_index")


def _to_time_bounds(period: Period) -> dict[str, datetime]:
    def midnight(of: object) -> datetime:
        return datetime.fromisoformat(f"{of}T00:00:00").replace(tzinfo=SHANGHAI)

    return {"begin": midnight(period.since), "end": midnight(period.until)}


def count_unprojected(connection: Connection, period: Period) -> int:
    """Return how many cases of the period have entries that are not in the figures yet."""
    return int(connection.scalar(_BEHIND, _to_time_bounds(period)) or 0)


def read_places(connection: Connection, period: Period, places: Regrouping) -> list[Line]:
    """Return the tree of places down to the grids of the period, in the order of their codes."""
    grids = load_grid_communities(connection, period, places)
    rows = [tuple(row) for row in connection.execute(_ABOVE_GRIDS)]
    rows += [(code, "grid", community) for code, community in grids.items()]
    return [{"code": code, "tier": tier, "parent": parent} for code, tier, parent in sorted(rows)]


def read_events(connection: Connection, period: Period, places: Regrouping) -> Iterator[Line]:
    """Yield the entries of the period's cases by number and position."""
    usual_codes = _load_complaint_codes(connection)
    fields = Entry.__struct_fields__
    rows = connection.execute(_LIVES, {**_to_time_bounds(period), **load_public_params(connection)})
    for of_case, life in groupby(rows, key=lambda row: row[: -len(fields)]):
        number, place, anonymous, is_complaint, own, counted, counted_as = of_case
        codes: Mapping[object, str] = usual_codes
        if counted is not None:
            # The case keeps the category that it counts for, whatever its code stands for by now.
            codes = ChainMap(dict.fromkeys({own or counted, counted}, counted), usual_codes)
        if place in places.redrawn:
            place = places.communities[place]
        entries = (
            msgspec.convert(dict(zip(fields, row[-len(fields) :], strict=True)), Entry) for row in life
        )
        origin = Origin(number, place, anonymous, is_complaint, codes, CountedAs(counted_as))
        yield from build_case_lines(entries, origin)


def read_seals(connection: Connection, period: Period) -> Iterator[Line]:
    """Yield the seals of the period's cases, in log order."""
    for case_id, number, sealed_at, commitments, seal in connection.execute(_SEALS, _to_time_bounds(period)):
        yield {
            "case_id": str(case_id),
            "number": number,
            "sealed_at": format_time(sealed_at),
            "commitments": list(commitments),
            "seal": seal,
        }


def read_log(connection: Connection, size: int) -> Iterator[Line]:
    """Yield the first `size` leaves of the log."""
    for index, case_id, seal in connection.execute(_LOG, {"size": size}):
        yield {"index": index, "case_id": str(case_id), "seal": seal}


def read_categories(connection: Connection) -> Iterator[Line]:
    """Yield every category with its group of the first level."""
    for each in CategoryStore.read(connection, "ORDER BY code", {}):
        yield {"code": each.code, "kind": each.kind, "group": next(iter(each.groups), None)}


def _load_complaint_codes(connection: Connection) -> dict[object, str]:
    """Map each category of complaints to the general one, since its own code may reveal a department."""
    common = find_common_complaint_code(connection)
    known = CategoryStore.read(connection, "ORDER BY code", {})
    return {each.code: common for each in known if common and each.traits.procedure is Procedure.COMPLAINT}

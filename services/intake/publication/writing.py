"""Writes a publication: the data files, and a signed manifest of their hashes."""

import json
from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import datetime
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from sqlalchemy import Connection

from chassis.crypto.signing import SigningKey
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.epochs import read_epoch
from chassis.data.working_years import read_calendar
from chassis.working_time import count_working_days
from services.intake.archive import repository as archive
from services.intake.archive.log import format_time
from services.intake.figures import queries
from services.intake.figures.formulas import RANKED
from services.intake.figures.reads import Period
from services.intake.figures.tally import WHOLE_DISTRICT, Scope
from services.intake.publication import lines, reading
from services.intake.publication.lines import Line
from services.intake.reference.regrouping import load_regrouping
from services.intake.reference.repository import find_district_code

FORMAT = "qiaotou-publication/4"
MARK = b"\x02"
SOURCE = "intake"
# The group of the cases that count for no place.
CONFIDENTIAL = "confidential"
# No grids or units: their figures would show where a private matter is.
_SCOPES = sorted(set(Scope) - {Scope.GRID, Scope.UNIT})


class NotReadyError(RuntimeError):
    """The figures lag behind the cases, or nothing has been archived yet."""


class FileSummary(NamedTuple):
    """The hash and line count of a written file."""

    sha256: str
    lines: int


def publish(
    database: Database, key: SigningKey, period: Period, folder: Path, *, minimum_volume: int
) -> dict[str, FileSummary]:
    """Write the publication for a period into a new folder. Raises: NotReadyError."""
    folder.mkdir(parents=True, exist_ok=False)
    with database.engine.connect() as connection:
        # One snapshot: figures, events and seals are of the same moment.
        snapshot = connection.execution_options(isolation_level="REPEATABLE READ", postgresql_readonly=True)
        with snapshot.begin():
            return _write_publication(snapshot, key, period, folder, minimum_volume=minimum_volume)


def _write_publication(
    connection: Connection,
    key: SigningKey,
    period: Period,
    folder: Path,
    *,
    minimum_volume: int,
) -> dict[str, FileSummary]:
    head = archive.find_head(connection)
    behind = reading.count_unprojected(connection, period)
    if head is None or behind:
        raise NotReadyError(f"{behind} cases are not counted yet" if head else "nothing was archived yet")
    now = cell_now(connection)
    # Each grid has one community in the tree: that of the last day.
    places = load_regrouping(connection, on=period.last)
    working_days = count_working_days(period.since, period.last, read_calendar(connection))
    counted = _count_scopes(connection, period, now=now, working_days=working_days)
    signed_head: Line = {
        "district": head.district,
        "root": head.root,
        "size": head.size,
        "time": format_time(head.time),
        "signature": head.signature,
    }
    files: dict[str, Iterable[Line]] = {
        "places.jsonl": reading.read_places(connection, period, places),
        "categories.jsonl": reading.read_categories(connection),
        "events.jsonl": reading.read_events(connection, period, places),
        "figures.jsonl": (line for each in _SCOPES for line in lines.build_figure_lines(each, counted[each])),
        "rankings.jsonl": _list_ranks(counted[Scope.COMMUNITY], minimum_volume),
        "seals.jsonl": reading.read_seals(connection, period),
        "log.jsonl": reading.read_log(connection, head.size),
        "head.json": [signed_head],
    }
    written = {name: _write_jsonl(folder / name, content) for name, content in files.items()}
    manifest: Line = {
        "format": FORMAT,
        "district": key.choose_district_code(find_district_code(connection)),
        "from": period.since.isoformat(),
        "to": period.until.isoformat(),
        "cut_off": format_time(now),
        "epoch": read_epoch(connection, SOURCE),
        "minimum_volume": minimum_volume,
        "working_days": working_days,
        "published_at": format_time(now),
        "files": {name: each._asdict() for name, each in written.items()},
        "key": key.public,
    }
    signed = {**manifest, "signature": key.sign(MARK, manifest)}
    (folder / "manifest.json").write_text(json.dumps(signed, indent=1) + "\n", encoding="utf-8")
    return written


def _count_scopes(
    connection: Connection, period: Period, *, now: datetime, working_days: int
) -> dict[Scope, dict[str, dict[str, int]]]:
    """Return the counters of each published group, by scope and code.

    What the district has beyond its communities is published as one more community and street,
    `CONFIDENTIAL`, so that both scopes add up to the district.
    """
    counted = {
        each: queries.count_groups(
            connection, each, period, now=now, working_days=working_days, cut_on=period.last
        )
        for each in _SCOPES
    }
    rest = Counter(counted[Scope.DISTRICT][WHOLE_DISTRICT])
    for counts in counted[Scope.COMMUNITY].values():
        rest.subtract(counts)
    rest = +rest  # This drops the counters that are not above zero.
    if rest:
        counted[Scope.COMMUNITY][CONFIDENTIAL] = counted[Scope.STREET][CONFIDENTIAL] = rest
    return counted


def _list_ranks(communities: dict[str, dict[str, int]], minimum_volume: int) -> Iterator[Line]:
    for figure in sorted(RANKED):
        for each in queries.rank_communities(communities, figure, minimum_volume=minimum_volume):
            yield {"figure": figure, "community": each.community, "rank": each.rank, "few": each.few}


def _write_jsonl(path: Path, content: Iterable[Line]) -> FileSummary:
    """Write one JSON object per line; return the file's hash and line count."""
    digest, number = sha256(), 0
    with path.open("wb") as file:
        for number, line in enumerate(content, 1):  # noqa: B007 - the number of lines is asked for
            encoded = json.dumps(line, ensure_ascii=False, separators=(",", ":")).encode() + b"\n"
            digest.update(encoded)
            file.write(encoded)
    return FileSummary(digest.hexdigest(), number)

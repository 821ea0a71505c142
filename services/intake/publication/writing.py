"""Writes a publication: the data files, and a signed manifest of their hashes."""

import json
from collections.abc import Iterable
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from sqlalchemy import Connection

from chassis.crypto.signing import SigningKey
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.epochs import read_epoch
from services.intake.archive import repository as archive
from services.intake.archive.log import format_time
from services.intake.figures import queries, reads
from services.intake.figures.formulas import RANKED
from services.intake.figures.reads import Period
from services.intake.figures.tally import NO_PLACE, Scope
from services.intake.publication import lines, overall, reading, unplaced
from services.intake.publication.lines import Line
from services.intake.reference.regrouping import load_regrouping
from services.intake.reference.repository import find_district_code

FORMAT = "qiaotou-publication/3"
MARK = b"\x02"
SOURCE = "intake"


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
    # The format gives each grid one community: that of the last day.
    found = {
        each: queries.compute_figures(
            connection, each, period, now=now, cut_on=period.last, with_merged=False
        )
        for each in Scope
    }
    places = reads.load_grid_communities(connection, period, load_regrouping(connection, on=period.last))
    if hidden := reading.load_unplaced_tallies(connection, period):
        found = {scope: unplaced.move_to_no_place(each, hidden, places) for scope, each in found.items()}
        places[NO_PLACE] = NO_PLACE
    ranks = [
        queries.rank_communities(found[Scope.COMMUNITY], figure, minimum_volume=minimum_volume)
        for figure in sorted(RANKED)
    ]
    figure_lines = [line for scope in sorted(Scope) for line in lines.build_figure_lines(found[scope])]
    figure_lines.sort(key=lambda line: (str(line["scope"]), str(line["group"]), str(line["figure"])))
    written = {
        "places.jsonl": _write_jsonl(
            folder / "places.jsonl",
            ({"grid": grid, "community": above} for grid, above in sorted(places.items())),
        ),
        "categories.jsonl": _write_jsonl(folder / "categories.jsonl", reading.read_categories(connection)),
        "events.jsonl": _write_jsonl(
            folder / "events.jsonl", reading.read_events(connection, period, places)
        ),
        "figures.jsonl": _write_jsonl(folder / "figures.jsonl", figure_lines),
        "satisfaction.jsonl": _write_jsonl(
            folder / "satisfaction.jsonl", overall.read_overall_satisfaction(connection, period, now=now)
        ),
        "rankings.jsonl": _write_jsonl(
            folder / "rankings.jsonl", (line for each in ranks for line in lines.build_rank_lines(each))
        ),
        "seals.jsonl": _write_jsonl(folder / "seals.jsonl", reading.read_seals(connection, period)),
        "log.jsonl": _write_jsonl(folder / "log.jsonl", reading.read_log(connection, head.size)),
        "head.json": _write_jsonl(
            folder / "head.json",
            [
                {
                    "district": head.district,
                    "root": head.root,
                    "size": head.size,
                    "time": format_time(head.time),
                    "signature": head.signature,
                }
            ],
        ),
    }
    if hidden:
        shares = unplaced.build_share_lines(unplaced.sum_by_group(hidden, places, now=now))
        written["unplaced.jsonl"] = _write_jsonl(folder / "unplaced.jsonl", shares)
    manifest: Line = {
        "format": FORMAT,
        "district": key.choose_district_code(find_district_code(connection)),
        "from": period.since.isoformat(),
        "to": period.until.isoformat(),
        "cut_off": format_time(now),
        "epoch": read_epoch(connection, SOURCE),
        "minimum_volume": minimum_volume,
        "working_days": found[Scope.DISTRICT].working_days,
        "published_at": format_time(now),
        "files": {name: each._asdict() for name, each in written.items()},
        "key": key.public,
    }
    signed = {**manifest, "signature": key.sign(MARK, manifest)}
    (folder / "manifest.json").write_text(json.dumps(signed, indent=1) + "\n", encoding="utf-8")
    return written


def _write_jsonl(path: Path, content: Iterable[Line]) -> FileSummary:
    """Write one JSON object per line; return the file's hash and line count."""
    digest, number = sha256(), 0
    with path.open("wb") as file:
        for number, line in enumerate(content, 1):  # noqa: B007 - the number of lines is asked for
            encoded = json.dumps(line, ensure_ascii=False, separators=(",", ":")).encode() + b"\n"
            digest.update(encoded)
            file.write(encoded)
    return FileSummary(digest.hexdigest(), number)

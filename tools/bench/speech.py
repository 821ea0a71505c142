"""`python -m tools.bench.speech`: how well and how soon spoken reports reach the triage desk as text."""

import csv
import os
import statistics
import time
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

import click

from demo.http_client import Client
from gateway.speech.settings import MODEL, URL
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from services.registry.demo import PASSWORD, RESIDENT
from tools.bench.cells import run_new_cell

_GRID, _POLL_S = "c02-g02", 0.25


class Clip(NamedTuple):
    """A recording's true words (`said`), and the transcript that the triage desk has `shown`.

    `delay_s` is the time from the report to the transcript; None if none came.
    """

    said: str
    shown: str = ""
    delay_s: float | None = None


@click.command()
@click.option("--server", required=True, help="The server's address. Put any key into QIAOTOU_SPEECH_KEY.")
@click.option("--model", required=True, help="The name of its model.")
@click.option("--wait", default=120, show_default=True, help="Seconds to wait for each transcript.")
@click.argument("folder", type=click.Path(exists=True, file_okay=False, path_type=Path))
def main(server: str, model: str, wait: int, folder: Path) -> None:
    """Report the clips in FOLDER one by one. Its transcripts.csv has the columns `file` and `transcript`."""
    with (folder / "transcripts.csv").open(encoding="utf-8-sig", newline="") as file:
        rows = list(csv.DictReader(file))
    os.environ.update({URL: server, MODEL: model})
    display = Display()
    with (
        run_new_cell("speech", display) as cell,
        closing(_sign_in(cell, RESIDENT)) as resident,
        closing(_sign_in(cell, "dispatcher")) as dispatcher,
        display.stage(f"{len(rows)} clips are reported"),
    ):
        clips = [
            _wait_at_desk(
                dispatcher, _report(resident, folder / row["file"]), row["transcript"], within_s=wait
            )
            for row in rows
        ]
    display.table("Voice reports", ("", "result"), summarise(clips))


def summarise(clips: list[Clip]) -> list[tuple[str, str]]:
    """Return the result's rows. Punctuation is ignored, and a missing transcript is wrong throughout."""
    pairs = [(_normalise(each.said), _normalise(each.shown)) for each in clips]
    errors, length = sum(_count_edits(*each) for each in pairs), sum(len(said) for said, _ in pairs)
    delays = [each.delay_s for each in clips if each.delay_s is not None]
    delay = f"median {statistics.median(delays):.1f} s, at most {max(delays):.1f} s" if delays else "-"
    return [
        ("transcripts at the desk", f"{len(delays)} of {len(clips)}"),
        ("character error rate", f"{errors / max(length, 1):.1%} ({errors} of {length})"),
        ("delay after the report", delay),
    ]


def _sign_in(cell: Cell, login: str) -> Client:
    client = Client(LOOPBACK, cell.ports["gateway"], retry_for_s=30)
    client.token = str(client.post("/api/v1/sessions", {"login": login, "password": PASSWORD})["token"])
    return client


def _report(resident: Client, clip: Path) -> str:
    """Send a clip as a report without words, and return the id of its case."""
    media_id = resident.upload("/api/v1/media", clip.name, clip.read_bytes())["media_id"]
    report = {"grid": _GRID, "text": "", "channel": "app", "occurred_at": datetime.now(UTC).isoformat()}
    return str(resident.post("/api/v1/cases", report | {"evidence": [media_id]})["case_id"])


def _wait_at_desk(dispatcher: Client, case_id: str, said: str, *, within_s: float) -> Clip:
    """Wait for a report's transcript at the triage desk, then classify the report.

    That takes it off the desk, so the next report is again on the desk's first page.
    """
    began, clip = time.monotonic(), Clip(said)
    while clip.delay_s is None and time.monotonic() < began + within_s:
        time.sleep(_POLL_S)
        for item in dispatcher.get("/api/v1/desks/triage")["items"]:
            if item["case_id"] == case_id and item.get("transcripts"):
                clip = Clip(said, item["transcripts"][0]["text"], time.monotonic() - began)
    heard = {"heard": clip.shown} if clip.shown else {}
    dispatcher.post(f"/api/v1/cases/{case_id}/classification", {"category": "0202"} | heard)
    return clip


def _normalise(text: str) -> str:
    """Return a text in lower case, without spaces and punctuation."""
    return "".join(filter(str.isalnum, text.casefold()))


def _count_edits(said: str, shown: str) -> int:
    """Return the Levenshtein distance of two texts."""
    above = list(range(len(shown) + 1))
    for row, wanted in enumerate(said, 1):
        costs = [row]
        for column, found in enumerate(shown):
            by_deleting, by_inserting = above[column + 1] + 1, costs[column] + 1
            by_replacing = above[column] + (wanted != found)
            costs.append(min(by_deleting, by_inserting, by_replacing))
        above = costs
    return above[-1]


if __name__ == "__main__":
    main(prog_name="python -m tools.bench.speech")

"""`./qiaotou bench --history`: an operator imports a previous system's cases from one workbook."""

import time
from contextlib import closing
from datetime import UTC, datetime
from uuid import uuid4

import msgspec

from demo.http_client import Client
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from services.registry.demo import OPERATOR, PASSWORD
from tools.bench.generated.tickets import make_history, make_workbook

CASES, GOAL_S = 100_000, 600.0
_API = "/api/v1"
_PUBLISHED = ("/figures", "/figures/ranking", "/archive/log/leaves")
_TIMEOUT_S, _LOOK_S, _SETTLED_S, _FIGURES_WITHIN_S = 180.0, 0.25, 6.0, 90.0


class HistoryFigures(msgspec.Struct, frozen=True, kw_only=True):
    """How long it took to check and import the cases, and to search them."""

    cases: int
    imported: int
    seconds: float
    search_s: float
    found: int
    figures_unchanged: bool

    @property
    def meets_goals(self) -> bool:
        """Whether all cases came in quickly, can be found, and are in no published figure."""
        is_whole = self.imported == self.cases and self.found > 0
        return is_whole and self.seconds <= GOAL_S and self.figures_unchanged


def measure(cell: Cell, cases: int) -> HistoryFigures:
    """Check and import invented cases in a cell in which nobody else works."""
    content = make_workbook(make_history(cases))
    with closing(Client(LOOPBACK, cell.ports["gateway"], retry_for_s=30, timeout_s=_TIMEOUT_S)) as client:
        client.token = _sign_in(client, OPERATOR)
        reader = _sign_in(client, "dispatcher")
        _report_and_wait(client)
        before, begun = _fetch_published(client), time.monotonic()
        imported = _import(client, content)
        seconds = time.monotonic() - begun
        found = len(client.post(f"{_API}/history/search", {"q": "路灯"}, token=reader)["items"])
        search_s = time.monotonic() - begun - seconds
        is_unchanged = _fetch_published(client) == before
    return HistoryFigures(
        cases=cases,
        imported=imported,
        seconds=seconds,
        search_s=search_s,
        found=found,
        figures_unchanged=is_unchanged,
    )


def show(figures: HistoryFigures) -> None:
    """Print the figures beside their goal."""
    row = (
        f"{figures.imported:,} of {figures.cases:,}",
        f"{figures.seconds:.1f}",
        f"{1000 * figures.search_s:.0f}",
        "unchanged" if figures.figures_unchanged else "CHANGED",
    )
    Display().table(
        f"Checked and imported (goal: {GOAL_S:.0f} s for {CASES:,})",
        ("cases", "s", "a search, ms", "published figures"),
        [row],
    )


def _sign_in(client: Client, login: str) -> str:
    return str(client.post(f"{_API}/sessions", {"login": login, "password": PASSWORD})["token"])


def _fetch_published(client: Client) -> list[object]:
    """Return the published figures without the times at which they were read."""
    answers = (client.get(_API + path) for path in _PUBLISHED)
    return [{name: value for name, value in each.items() if name != "at"} for each in answers]


def _report_and_wait(client: Client) -> None:
    """Report a case and wait until it is counted, so that the figures are not all empty."""
    before, until = _fetch_published(client), time.monotonic() + _FIGURES_WITHIN_S
    report = {"grid": "c01-g01", "category": "0202", "text": "路灯不亮, 请维修。", "channel": "hotline"}
    report["occurred_at"] = datetime.now(UTC).isoformat()
    client.post(f"{_API}/cases", report, token=_sign_in(client, "hotline"))
    while _fetch_published(client) == before and time.monotonic() < until:
        time.sleep(_LOOK_S)
    # The report's later steps may still be on their way into the figures.
    while (now := _fetch_published(client)) != before:
        before = now
        time.sleep(_SETTLED_S)


def _import(client: Client, content: bytes) -> int:
    path, fields = f"{_API}/history/imports", {"import_id": str(uuid4()), "start": "0"}
    client.upload(path, "history.xlsx", content, dry_run="true")
    imported = 0
    while True:
        report = client.upload(path, "history.xlsx", content, **fields)
        imported, fields["start"] = imported + report["new"], str(report["next_start"])
        if not report["left"]:
            return int(imported)

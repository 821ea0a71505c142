"""The district of the text benchmark: a cell that is used through its HTTP API."""

import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from itertools import count
from typing import Any
from urllib.parse import urlencode
from uuid import uuid4

from chassis.data.engine import Database
from demo.users import API, Users
from gateway.schemas.bulk import MAX_ITEMS
from services.intake.suggestion import repository
from services.intake.suggestion.suggesting import READ_AGAIN_S
from services.intake.triage import examples
from services.intake.triage.training_program import learn_all
from tools.bench.generated.tickets import make_workbook

Row = dict[str, str]
Answer = dict[str, Any]


class District:
    """Files texts as the hotline, and reads as the dispatcher. `database` is that of intake."""

    def __init__(self, users: Users, database: Database) -> None:
        self._users, self.database = users, database
        self._numbers = count()
        self._grids = [each["code"] for each in self.get("/reference/places", tier="grid")["items"]]

    def get(self, path: str, **query: object) -> Answer:
        """Read as the dispatcher."""
        return self._users.client.get(
            f"{API}{path}?{urlencode(query)}", token=self._users.token("dispatcher")
        )

    def post(self, login: str, path: str, body: Answer) -> Answer:
        """Send a command."""
        return self._users.client.post(f"{API}{path}", body, token=self._users.token(login))

    def iter_items(self, path: str, **query: object) -> Iterator[Answer]:
        """Yield the items of all pages of a list."""
        while True:
            page = self.get(path, limit=100, **query)
            yield from page["items"]
            if not page["next_cursor"]:
                return
            query["cursor"] = page["next_cursor"]

    def search(self, words: str) -> Iterator[Answer]:
        """Yield the cases that a dispatcher finds for some words, with the related ones."""
        body: Answer = {"q": words, "related": True, "limit": 100}
        while True:
            page = self.post("dispatcher", "/cases/search", body)
            yield from page["items"]
            if not page["next_cursor"]:
                return
            body = {**body, "cursor": page["next_cursor"]}

    def file(self, groups: Iterable[Sequence[Row]]) -> dict[str, Row]:
        """Report each group of rows in a grid of its own; return the rows by case id."""

        def report(row: Row, grid: str) -> tuple[str, Row]:
            body = {"text": row["text"], "grid": grid, "channel": "hotline", "anonymous": True}
            return self.post("hotline", "/cases", body | {"occurred_at": now})["case_id"], row

        now = datetime.now(UTC).isoformat()
        with ThreadPoolExecutor(8) as pool:
            sent = [
                pool.submit(report, row, self._grids[at]) for at, rows in enumerate(groups) for row in rows
            ]
        return dict(each.result() for each in sent)

    def triage(self, filed: dict[str, Row]) -> list[tuple[Answer, Row]]:
        """Return the filed cases that wait at the triage desk, each with its row."""
        return [
            (each, filed[each["case_id"]])
            for each in self.iter_items("/desks/triage")
            if each["case_id"] in filed
        ]

    def clear_desk(self) -> None:
        """Refuse whatever waits, so that later reports find no duplicates in it."""
        refusal = {"reason": "other_district", "channel": "hotline_12345"}
        waiting = [
            refusal | {"case_id": each["case_id"]} for each in self.iter_items("/cases", state="reported")
        ]
        for start in range(0, len(waiting), MAX_ITEMS):
            self.post(
                "dispatcher", "/cases/bulk", {"step": "refuse", "items": waiting[start : start + MAX_ITEMS]}
            )

    def teach(self, rows: Sequence[Row], heading: str, name_of: Callable[[Row], str]) -> None:
        """Import rows as past cases, and train the suggestions on them without waiting for intake's timer.

        What is to be learned goes into the column `heading`; `name_of` returns its value for a row.
        """
        sheet = [
            ("案件编号", "问题描述", heading),
            *((f"H{next(self._numbers):08}", row["text"], name_of(row)) for row in rows),
        ]
        content, token = make_workbook(sheet), self._users.token("operator")
        fields, left = {"import_id": str(uuid4()), "start": "0"}, len(rows)
        while left:
            report = self._users.client.upload(
                f"{API}/history/imports", "h.xlsx", content, token=token, **fields
            )
            left, fields["start"] = report["left"], str(report["next_start"])
        # Intake may overwrite the models with a training that it began during the import, so train until
        # the stored models are those of all examples.
        while True:
            learn_all(self.database)
            time.sleep(READ_AGAIN_S)
            with self.database.reading() as connection:
                if examples.compute_marker(connection) == repository.load_stored_marker(connection):
                    return

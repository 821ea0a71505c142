"""Erases a passage, a file and a person in old cases, as staff do, and waits until each is done."""

import time
from collections.abc import Callable
from contextlib import closing
from typing import Any

import psycopg

from demo.http_client import Client
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.servers.servers import Servers
from services.registry.demo import CLERK, COMMITTEE, SETTLED
from tools.bench.aged.screens import API, sign_in
from tools.bench.aged.timing import Timing, time_work

OWN_CASES = 30
_GIVE_UP_S, _LOOK_S = 180.0, 0.2
_PHONE = "13900001234"
# Puts a phone number into old cases in which nothing has been erased.
_PLANT = """
UPDATE cases SET text = text || %(phone)s, reporter_id = coalesce(%(person)s, reporter_id)
WHERE case_id IN (
    SELECT case_id FROM cases
    WHERE state = 'archived' AND documents <> '[]' AND confidential_by IS NULL AND proceeding IS NULL
        AND accusation IS NULL AND case_id NOT IN (SELECT case_id FROM case_erasure)
    ORDER BY reported_at LIMIT %(cases)s
) RETURNING case_id, documents -> 0 ->> 'media_id'
"""
_DELETABLE = """
SELECT person_id FROM residence AS lives WHERE valid_to IS NULL AND household ^@ %s
    AND NOT EXISTS (SELECT FROM ownership WHERE person_id = lives.person_id)
    AND NOT EXISTS (SELECT FROM roll_elector WHERE person_id = lives.person_id) LIMIT 1
"""
_DONE = """
SELECT count(*) FROM case_erasure JOIN cases USING (case_id)
WHERE case_id = ANY(%(ids)s) AND case_erasure.state = 'done'
    AND (media_id IS NOT NULL OR strpos(text, %(phone)s) = 0)
"""


def measure(cell: Cell) -> list[Timing]:
    """Time each kind of erasure from its request until intake records it as done."""
    url_of = Servers(cell).databases.url
    with psycopg.connect(url_of("registry")) as registry:
        ((person,),) = registry.execute(_DELETABLE, (SETTLED,))
    with (
        closing(Client(LOOPBACK, cell.ports["gateway"])) as client,
        psycopg.connect(url_of("intake"), autocommit=True) as intake,
    ):
        tokens = {each: sign_in(client, each) for each in ("dispatcher", "inspector", CLERK, COMMITTEE)}

        def post(login: str, path: str, body: dict[str, Any]) -> dict[str, Any]:
            return client.post(API + path, body, token=tokens[login])

        def erase(name: str, ask: Callable[[Any, Any], None], *, cases: int = 1, of: object = None) -> Timing:
            planted = intake.execute(_PLANT, {"phone": _PHONE, "person": of, "cases": cases}).fetchall()

            def ask_and_wait() -> None:
                ask(*planted[0])
                _wait_until_done(intake, [case_id for case_id, _ in planted])

            return time_work(name, ask_and_wait)

        return [
            erase("a passage", lambda case_id, _: _black_out(post, case_id, passage=_PHONE)),
            erase("a file", lambda case_id, media_id: _black_out(post, case_id, media=media_id)),
            erase(
                f"a person with {OWN_CASES} cases",
                lambda *_: _delete(post, person),
                cases=OWN_CASES,
                of=person,
            ),
        ]


_Post = Callable[[str, str, dict[str, Any]], dict[str, Any]]


def _black_out(post: _Post, case_id: object, **what: str) -> None:
    made = post("dispatcher", f"/cases/{case_id}/erasures", {"cause": "requested", **what})
    post("inspector", f"/erasures/{made['erasure_id']}/decision", {"agreed": True})


def _delete(post: _Post, person: object) -> None:
    path = f"/people/{person}/data-requests"
    made = post(CLERK, path, {"kind": "deletion", "text": "本人到窗口申请"})
    for login in (CLERK, COMMITTEE):
        post(login, f"{path}/{made['request_id']}/answer", {"agreed": True})


def _wait_until_done(intake: psycopg.Connection, case_ids: list[object]) -> None:
    until = time.monotonic() + _GIVE_UP_S
    while intake.execute(_DONE, {"ids": case_ids, "phone": _PHONE}).fetchone() != (len(case_ids),):
        if time.monotonic() > until:
            raise TimeoutError("it was not finished")
        time.sleep(_LOOK_S)

"""Every desk of the web client, and the requests for its lists. Pure."""

import json
from collections.abc import Iterable
from typing import Any

import msgspec

from services.registry.demo import CLERK, COMMITTEE, OPERATOR

TABLE = "/cases/table"
TODO_ROWS = "main [data-todo]"
# The addresses of `web/src/desk/desks.ts`, by who works there. A browser finds out what each one asks for.
DESKS = {
    "dispatcher": (
        *("/desk", "/desk#triage", "/desk#approvals", "/desk#urging", "/desk/conference", "/desk/cases"),
        *("/desk/supervision", "/desk/announcements", "/desk/elections", "/desk/incidents"),
        *("/desk/automatic", "/desk/danger-rules", "/desk/duty-list", "/desk/organisation", "/desk/grids"),
        *("/people", "/cockpit", "/cockpit/review", "/cockpit/recurring", "/cockpit/tables", "/cockpit/wall"),
    ),
    "inspector": (
        *("/cockpit", "/desk", "/desk/conference", "/desk/supervision", "/desk/community"),
        *("/desk/phones", "/desk/phones#shared", "/desk/sign-ins", "/desk/cases"),
        *(f"/desk/organisation#{tab}" for tab in ("committees", "reorganisations", "funds")),
        "/desk/tasks",
    ),
    "officer-cgj": (
        "/desk",
        "/desk/orders",
        "/desk/tasks",
        "/desk/organisation",
        "/desk/cases",
        "/desk/results",
    ),
    "worker-c02-g03": ("/desk", "/desk/cases"),
    CLERK: (
        *("/desk", "/desk/window", "/desk/applications", "/desk/orders", "/desk/hearings", "/desk/papers"),
        *("/desk/imports", "/desk/canvasses", "/desk/cases", "/people", "/people#lists"),
    ),
    COMMITTEE: (
        *("/desk", "/desk/decisions", "/desk/courtyard", "/desk/conference", "/desk/community"),
        *("/desk/organisation", "/desk/organisation#agreements", "/desk/organisation#party"),
        *("/desk/public-reports", "/cockpit/recurring"),
    ),
    "hotline": ("/desk", "/desk/window", "/desk/tickets"),
    "archivist": ("/desk",),
    OPERATOR: (
        *("/desk", "/accounts", "/desk/operations", "/reference", "/desk/buildings", "/desk/setup"),
        "/desk/history",
    ),
}
# A form of the phone, and the projection of one hearing.
WITHOUT_LIST = ("/report", "/desk/floor")
# What people ask for after a desk has opened.
_LATER = {
    "dispatcher": ("/desks/todos?limit=100", "/desks/triage?order=due&limit=100", "/cases"),
    "officer-cgj": ("/department/orders?state=offered", "/department/orders?order=due"),
    "worker-c02-g03": ("/messages",),
}
SEARCHED_WORDS = ("路灯", "乱停车", "工地噪音", "桥头街的井盖坏了")
_SEARCHERS = ("dispatcher", "officer-cgj", "hotline")
# Views of the table of cases.
_VIEWS: dict[str, tuple[dict[str, Any], ...]] = {
    "dispatcher": (
        *({"sort": column} for column in ("due", "department", "place", "category", "step")),
        {"due": "late", "sort": "due"},
        {"community": "c01", "sort": "category"},
        *({"q": words, "related": True} for words in SEARCHED_WORDS),
        {"offset": 5_000},
    ),
    "officer-cgj": ({"q": "路灯不亮", "related": True},),
    CLERK: ({"q": "路灯不亮", "related": True},),
}


class ListRequest(msgspec.Struct, frozen=True, kw_only=True):
    """A user's request that reads. Its path follows `/api/v1`, and with a JSON body it is a POST."""

    login: str
    path: str
    body: str | None = None


class FirstOpening(msgspec.Struct, frozen=True, kw_only=True):
    """What a desk loads into an empty cache, and when the last answer arrives."""

    desk: str
    scripts: int
    styles: int
    kilobytes: int
    ms: int
    requests: tuple[ListRequest, ...]


def list_requests(openings: Iterable[FirstOpening]) -> list[ListRequest]:
    """Return each request of the opened desks once, and those that their users send afterwards."""
    first = [request for each in openings for request in each.requests]
    later = [ListRequest(login=login, path=path) for login, paths in _LATER.items() for path in paths]
    views = [
        ListRequest(login=login, path=TABLE, body=json.dumps(view, ensure_ascii=False))
        for login, of_user in _VIEWS.items()
        for view in of_user
    ]
    searches = [
        ListRequest(login=login, path="/search", body=json.dumps({"q": words}, ensure_ascii=False))
        for login in _SEARCHERS
        for words in SEARCHED_WORDS
    ]
    return sorted(
        {*first, *later, *views, *searches}, key=lambda each: (each.login, each.path, each.body or "")
    )

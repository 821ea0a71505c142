"""Reads all of a cell's stored data through its API, and compares it with what a release answered."""

from collections.abc import Iterator, Mapping
from typing import Any

from tools.compatibility.people import People

_GONE = object()

# By login and path, with what is asked of each item of a list.
QUESTIONS: tuple[tuple[str, str, tuple[str, ...]], ...] = (
    (
        "inspector",
        "/cases?limit=100",
        ("/cases/{case_id}", "/cases/{case_id}/timeline", "/cases/{case_id}/orders"),
    ),
    ("inspector", "/orders?limit=100", ("/orders/{order_id}",)),
    ("inspector", "/votes", ("/votes/{vote_id}",)),
    ("inspector", "/topics", ("/topics/{topic_id}",)),
    ("inspector", "/hearings", ("/hearings/{hearing_id}",)),
    ("inspector", "/assemblies", ("/assemblies/{assembly_id}",)),
    ("inspector", "/consultations", ("/consultations/{consultation_id}",)),
    ("inspector", "/duty-phones", ()),
    ("inspector", "/offices/c02", ()),
    ("inspector", "/district", ()),
    ("inspector", "/tasks", ()),
    ("inspector", "/decided-work", ()),
    ("inspector", "/conference/agenda", ()),
    ("inspector", "/figures?since=2012-06-01&until=2012-12-01", ()),
    ("inspector", "/figures?since=2012-06-01&until=2012-12-01&scope=community", ()),
    ("inspector", "/archive/log", ()),
    ("inspector", "/reference/departments", ()),
    ("inspector", "/reference/categories", ()),
    ("committee-c02", "/people?place=c02-g01&limit=20", ("/people/{person_id}",)),
    ("committee-c02", "/units?place=c02-g01&limit=20", ()),
    ("officer-cgj", "/department/orders?limit=20", ("/department/orders/{order_id}",)),
    ("worker-c01-g01", "/messages?limit=20", ()),
)


def iter_answers(people: People) -> Iterator[tuple[str, str, Mapping[str, Any]]]:
    """Yield the login, path and response of every query: each list, then the details of its items."""
    for login, path, item_templates in QUESTIONS:
        answer = people.get(login, path)
        yield login, path, answer
        for template in item_templates:
            for item in answer["items"]:
                item_path = template.format(**item)
                yield login, item_path, people.get(login, item_path)


def find_changed_paths(before: Any, now: Any, where: str = "$") -> Iterator[str]:
    """Yield the path of each value that was removed or changed; additions are ignored."""
    if isinstance(before, dict) and isinstance(now, dict):
        for name, each in before.items():
            yield from find_changed_paths(each, now.get(name, _GONE), f"{where}.{name}")
    elif isinstance(before, list) and isinstance(now, list) and len(before) == len(now):
        for at, pair in enumerate(zip(before, now, strict=True)):
            yield from find_changed_paths(*pair, f"{where}[{at}]")
    elif before != now:
        yield where

"""Reads all of a cell's stored data through its API."""

from collections.abc import Iterator, Mapping
from typing import Any

from devtools.compatibility.people import People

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
    ("inspector", "/reference/communities/c02", ()),
    ("inspector", "/reference/departments", ()),
    ("inspector", "/reference/categories", ()),
    ("committee-c02", "/people?place=c02-g01&limit=20", ("/people/{person_id}",)),
    ("committee-c02", "/units?place=c02-g01&limit=20", ()),
    ("officer-cgj", "/department/orders?limit=20", ("/department/orders/{order_id}",)),
    ("worker-c01-g01", "/messages?limit=20", ()),
)


def iter_answers(people: People) -> Iterator[tuple[str, str, Mapping[str, Any]]]:
    """Yield the login, path and response of every query."""
    for login, path, each in QUESTIONS:
        answer = people.get(login, path)
        yield login, path, answer
        for template in each:
            for item in answer["items"]:
                told = template.format(**item)
                yield login, told, people.get(login, told)

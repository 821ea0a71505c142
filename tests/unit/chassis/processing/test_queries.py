"""A query is answered, or refused with a public code; nothing else leaves the service."""

import time
from typing import Any, ClassVar, cast

import pytest
from prometheus_client import REGISTRY

from chassis.bus import rpc
from chassis.bus.inbound import Inbound
from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import QueryProcessor, answer, answer_anyone, answer_in_context
from chassis.refusal import NotFound
from contracts.naming import MAX_MESSAGE_BYTES
from contracts.rpc import Query
from tests.support.messages import answer_of

DATABASE = cast("Database", None)
SOMEBODY = Principal(subject="a1")


class Double(Query[int]):
    service: ClassVar[str] = "sums"
    method: ClassVar[str] = "double"
    number: int
    plus: int = 0


class WhoAsks(Query[str]):
    service: ClassVar[str] = "sums"
    method: ClassVar[str] = "who_asks"


class Fail(Query[int]):
    service: ClassVar[str] = "sums"
    method: ClassVar[str] = "fail"
    how: str


class Spell(Query[str]):
    service: ClassVar[str] = "sums"
    method: ClassVar[str] = "spell"
    letters: int


def double(_database: Database, query: Double) -> int:
    return 2 * query.number + query.plus


def fail(_database: Database, _context: Context, query: Fail) -> int:
    raise {"refusal": NotFound("not here", id="t1"), "link": OSError("secret"), "fault": KeyError("secret")}[
        query.how
    ]


SUMS = QueryProcessor(
    "sums",
    [
        answer_anyone(Double, double),
        answer(WhoAsks, lambda _database, principal, _query: principal.subject),
        answer_in_context(Fail, fail),
        answer_anyone(Spell, lambda _database, query: "a" * query.letters),
    ],
)


def ask(method: str, *, by: Principal | None = None, deadline: float | None = None, **arguments: Any) -> Any:
    headers = Context(principal=by, correlation_id="t", deadline=deadline).to_headers()
    message = Inbound(rpc.encode_request(**arguments), "rpc-sums", f"sums.{method}", headers)
    return answer_of(SUMS.process(DATABASE, message))


def test_arguments_are_read_and_defaults_filled_in() -> None:
    assert ask("double", number=4) == 8
    assert ask("double", number=4, plus=1) == 9


def test_only_some_queries_are_for_anybody() -> None:
    assert ask("who_asks", by=SOMEBODY) == "a1"
    assert ask("who_asks")["code"] == "forbidden"


@pytest.mark.parametrize(
    ("method", "arguments"),
    [("triple", {}), ("double", {}), ("double", {"number": "4"}), ("double", {"number": 4, "minus": 1})],
)
def test_a_request_that_is_no_query_is_malformed(method: str, arguments: dict[str, Any]) -> None:
    assert ask(method, **arguments)["code"] == "malformed_request"


def test_a_query_that_comes_too_late_is_not_answered() -> None:
    assert ask("double", deadline=time.time() - 1, number=4)["code"] == "expired"


@pytest.mark.parametrize(
    ("how", "code"), [("refusal", "not_found"), ("link", "unavailable"), ("fault", "internal")]
)
def test_what_goes_wrong_has_a_public_code_and_tells_no_secret(how: str, code: str) -> None:
    problem = ask("fail", how=how)
    assert problem["code"] == code
    assert "secret" not in str(problem)


def test_an_answer_that_would_make_the_broker_close_the_channel_is_not_sent() -> None:
    assert len(ask("spell", letters=MAX_MESSAGE_BYTES - 100)) == MAX_MESSAGE_BYTES - 100
    assert ask("spell", letters=MAX_MESSAGE_BYTES - 2) == ask("fail", how="fault")


def test_requests_are_counted_by_method_and_outcome_and_what_cannot_be_read_as_unknown() -> None:
    def count(method: str, outcome: str) -> float:
        labels = {"service": "sums", "method": method, "outcome": outcome}
        return REGISTRY.get_sample_value("qiaotou_rpc_requests_total", labels) or 0

    before = count("double", "ok"), count("unknown", "malformed_request")
    ask("double", number=1)
    ask("double")
    assert (count("double", "ok"), count("unknown", "malformed_request")) == (before[0] + 1, before[1] + 1)

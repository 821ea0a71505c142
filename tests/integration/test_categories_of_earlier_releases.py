"""What release 0.4 has stored by a category's code is migrated to what the code stood for."""

import json
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from typing import Any
from uuid import uuid4

import msgspec
import pytest
import sqlalchemy as sa

from chassis.bus.inbound import Inbound
from chassis.data.engine import Database
from chassis.data.migrate import migrate
from contracts import envelope
from contracts.categories import Purpose, Traits
from contracts.dispatch.events import WorkOrderOffered
from contracts.intake.events import CaseClassified, CaseReported
from contracts.procedures import UNRESTRICTED, Procedure, Restriction
from contracts.registry.events import CategoryDefined
from ops.servers.databases import Databases
from services.dispatch.service import EVENTS
from services.intake.suggestion import repository as models
from services.registry.places.standard_categories import load_standard_categories
from tests.support.messages import an_event, rows
from tests.support.patience import patient_database
from tests.unit.dispatch.builders import classified
from tests.unit.notify.builders import an_event as a_fact

Statement = tuple[str, Any]
Upgrade = Callable[..., Database]

# The last revisions before categories had traits.
BEFORE = {"registry": "0090", "intake": "0061", "dispatch": "0019", "governance": "0052", "notify": "0015"}
STANDARD = [each for each in load_standard_categories().values() if not each.is_group]
CODES = [{"code": each} for each in ("0202", "0299", "0601", "0701", "0702", "0804")]
COMPLAINT = Restriction(procedure=Procedure.COMPLAINT)
NAMES = """
WITH named AS (INSERT INTO category (code, name_zh, name_en) VALUES (:code, '某类', 'some')),
subject AS (INSERT INTO case_subject (case_id, confidential) VALUES (gen_random_uuid(), false) RETURNING *)
INSERT INTO message (message_id, event_id, person, template, case_id, number, category, at)
SELECT case_id, case_id, case_id, 'case.closed', case_id, '1', :code, now() FROM subject
"""
AGENDA = """
INSERT INTO agenda_item (id, case_id, number, category, community, cycle, conference, escalated_at, state,
    emitted, version)
VALUES (gen_random_uuid(), gen_random_uuid(), 'n', :code, 'c01', 1, 1, now(), 'waiting', 0, 1)
"""
MATRIX = """
INSERT INTO responsibility (category, valid_from, department, kind, urgency, "limit")
VALUES (:code, '2012-01-01', 'CGJ', :kind, :urgency, '5wd')
"""
MIRROR = """
INSERT INTO categories (code, kind, department, urgency, valid_from, small, photos, name)
VALUES (:code, :kind, 'CGJ', :urgency, '2012-01-01', false, false, :name)
"""
TALLY = """
INSERT INTO figure_case SELECT (jsonb_populate_record(NULL::figure_case, (
    SELECT jsonb_object_agg(column_name, 0) FROM information_schema.columns
    WHERE table_name = 'figure_case' AND data_type LIKE '%int%'
) || jsonb_build_object('case_id', gen_random_uuid(), 'day', '2026-03-02', 'community', 'c01', 'grid', 'g',
    'runs', false, 'missed_by', '[]'::jsonb, 'tally', jsonb_build_object('category', CAST(:code AS text))))).*
"""
RULES = "INSERT INTO danger_rules VALUES (2, now(), gen_random_uuid(), CAST(:rules AS jsonb))"
PUBLIC = """
INSERT INTO public_categories (version, categories, saved_at, saved_by)
VALUES (2, '["0202"]', now(), gen_random_uuid())
"""
MODEL = "INSERT INTO suggestion_model (one, marker, trained_at, models) VALUES (true, '', now(), :models)"
SENT = """
INSERT INTO outbox (id, exchange, routing_key, destination, ordering_key, type, body, sent_at)
VALUES (gen_random_uuid(), '', '', '', '', :type, :body, now())
"""
WAITING = """
INSERT INTO inbox_waiting (source, aggregate, sequence, event_id, body)
VALUES ('intake', gen_random_uuid(), 2, gen_random_uuid(), :body)
"""
PARKED = """
INSERT INTO inbox_parked (message_key, queue, routing_key, type, reason, headers, body)
VALUES (gen_random_uuid(), '', '', :type, 'handler: KeyError', '{}', :body)
"""


@pytest.fixture
def upgrade(databases: Databases) -> Iterator[Upgrade]:
    """Give a function that runs statements on a service's schema of 0.4, and then migrates it."""

    def run(service: str, *statements: Statement) -> Database:
        name, migrations = f"test_{service}_earlier_categories", f"services.{service}.migrations"
        url = databases.copy("template1", name, owner=service)
        stack.callback(databases.drop, name)
        migrate(url, migrations, to=BEFORE[service])
        database = patient_database(url, source=service, pool_size=2)
        stack.callback(database.close)
        with database.engine.begin() as connection:
            for statement, parameters in statements:
                connection.execute(sa.text(statement), parameters)
        migrate(url, migrations)
        return database

    with ExitStack() as stack:
        yield run


def as_stored(payload: Any, *without: str, source: str = "intake") -> dict[str, Any]:
    """Return the type and body of an event that lacks some fields."""
    event = json.loads(an_event(payload, subject=str(uuid4()), sequence=1, source=source).body)
    event["data"] = {name: value for name, value in event["data"].items() if name not in without}
    return {"type": payload.type, "body": json.dumps(event).encode()}


def read_all[T](database: Database, table: str, kind: type[T]) -> list[T]:
    found = rows(database, f"SELECT body FROM {table}")  # noqa: S608
    events = (envelope.decode(bytes(body)) for (body,) in found)
    return [envelope.decode_data(each.data, kind) for each in events]


@pytest.mark.parametrize(
    ("service", "insert", "select"),
    [
        (
            "notify",
            NAMES,
            "SELECT category FROM message JOIN case_subject USING (case_id) WHERE confidential",
        ),
        ("governance", AGENDA, "SELECT category FROM agenda_item WHERE is_complaint"),
    ],
    ids=["notify", "governance"],
)
def test_only_complaints_become_complaints(upgrade: Upgrade, service: str, insert: str, select: str) -> None:
    assert rows(upgrade(service, (insert, CODES)), select) == [("0702",)]


def test_copies_of_the_standard_categories_get_the_standard_traits(upgrade: Upgrade) -> None:
    stored = [{"code": c.code, "kind": c.kind, "urgency": c.urgency, "name": c.name_zh} for c in STANDARD]
    intake, dispatch = upgrade("intake", (MIRROR, stored)), upgrade("dispatch", (MATRIX, stored))
    mirrored = rows(intake, "SELECT code, traits, groups FROM categories")
    assigned = rows(dispatch, "SELECT category, traits, groups FROM responsibility")
    expected = {each.code: (each.traits, [each.parent]) for each in STANDARD}
    for found in (mirrored, assigned):
        assert {code: (msgspec.convert(traits, Traits), groups) for code, traits, groups in found} == expected


def test_tallies_rules_lists_and_models_say_what_their_codes_meant(upgrade: Upgrade) -> None:
    rules = {"category": "0490", "rules": [{"category": "0402"}, {"category": None}]}
    database = upgrade(
        "intake",
        (TALLY, CODES),
        (RULES, {"rules": json.dumps(rules)}),
        (PUBLIC, {}),
        (MODEL, {"models": msgspec.msgpack.encode({"categories": {"labels": ["0202"], "weights": b"\0"}})}),
    )
    counted = rows(database, "SELECT tally ->> 'counted_as' FROM figure_case ORDER BY tally ->> 'category'")
    assert " ".join(each for (each,) in counted) == "ordinary ordinary dispute petition petition ordinary"
    ((traits,),) = rows(database, "SELECT traits FROM danger_rules")
    purposes = {code: each["purposes"] for code, each in traits.items()}
    assert purposes == {"0490": [Purpose.RESCUE], "0402": [Purpose.GAS_LEAK]}
    assert rows(database, "SELECT meanings FROM public_categories") == [({"0202": 1},)]
    with database.reading() as connection:
        model = models.load(connection)
    assert (model.meanings, model.categories.weights) == ({"0202": 1}, b"\0")


def test_registry_sends_its_categories_again_with_their_traits(upgrade: Upgrade) -> None:
    events = [each.to_event() for each in STANDARD]
    stored = [as_stored(each, "traits", "groups", "street_leads", source="registry") for each in events]
    database = upgrade("registry", (SENT, stored))
    assert set(read_all(database, "outbox WHERE sent_at IS NULL", CategoryDefined)) == set(events)


@pytest.mark.parametrize("service", ["dispatch", "governance", "notify"])
def test_a_complaint_that_waits_or_is_parked_stays_private(upgrade: Upgrade, service: str) -> None:
    stored = [
        as_stored(classified(category="0702"), "restriction"),
        as_stored(classified(category="0202"), "restriction"),
        # A district's own code, of which the event says that it is no complaint.
        as_stored(classified(category="0702", number="bicycles")),
    ]
    database = upgrade(service, (WAITING, stored), (PARKED, [*stored, {"type": None, "body": b"\xff"}]))
    for table in ("inbox_waiting", "inbox_parked WHERE type IS NOT NULL"):
        found = read_all(database, table, CaseClassified)
        assert {(each.category, each.number == "bicycles"): each.restriction for each in found} == {
            ("0702", False): COMPLAINT,
            ("0202", False): UNRESTRICTED,
            ("0702", True): UNRESTRICTED,
        }


def test_a_confidential_report_that_waits_stays_confidential(upgrade: Upgrade) -> None:
    stored = as_stored(a_fact(CaseReported), "restriction")
    body = stored["body"].replace(b'"channel"', b'"confidential": true, "channel"')
    (found,) = read_all(
        upgrade("notify", (WAITING, [stored | {"body": body}])), "inbox_waiting", CaseReported
    )
    assert found.restriction == Restriction(confidential=True)


def test_dispatch_sends_a_complaint_again_but_nothing_to_departments_or_from_before_a_restore(
    upgrade: Upgrade,
) -> None:
    offer = as_stored(a_fact(WorkOrderOffered, category="0702"), "restriction", source="dispatch")
    after_restore = offer | {"body": json.dumps(json.loads(offer["body"]) | {"epoch": 2}).encode()}
    to_department = offer | {"type": "department.order.offered.v1"}
    restore = ("INSERT INTO source_epoch VALUES ('dispatch', 2)", {})
    database = upgrade("dispatch", restore, (SENT, [offer, after_restore, to_department]))
    converted = read_all(database, "outbox WHERE position < 3", WorkOrderOffered)
    assert [each.restriction for each in converted] == [COMPLAINT, COMPLAINT]
    assert rows(database, "SELECT position FROM outbox WHERE sent_at IS NULL") == [(2,)]
    assert rows(database, "SELECT body FROM outbox WHERE position = 3") == [(offer["body"],)]


def test_a_complaint_in_a_queue_is_parked_until_its_converted_copy_arrives(upgrade: Upgrade) -> None:
    queued = as_stored(classified(category="0702"), "restriction")
    intake, dispatch = upgrade("intake", (SENT, queued)), upgrade("dispatch")
    orders, parked = "SELECT procedure FROM work_order", "SELECT state FROM inbox_parked"

    def deliver(body: bytes) -> None:
        EVENTS.process(dispatch, [Inbound(body, "dispatch.inbox.0", queued["type"], {})])
        EVENTS.replay_requested(dispatch)

    deliver(queued["body"])
    assert (rows(dispatch, orders), rows(dispatch, parked)) == ([], [("parked",)])
    ((converted,),) = rows(intake, "SELECT body FROM outbox WHERE sent_at IS NULL")
    deliver(bytes(converted))
    assert (rows(dispatch, orders), rows(dispatch, parked)) == ([("complaint",)], [("replayed",)])

from uuid import UUID

import msgspec
import pytest

from chassis.refusal import MalformedRequest
from contracts import envelope
from contracts.department import FROM_DEPARTMENT, CompleteOrder, Reconcile, SignOrder
from contracts.dispatch import commands
from contracts.envelope import Payload
from services.dispatch.work_order.replies.senders import (
    MalformedMessage,
    Sender,
    UnsignedSender,
    derive_command_id,
    get_message_id,
    read,
    verify_sender,
)
from tests.contract.samples.departments import FROM_DEPARTMENT as SAMPLES
from tests.unit.dispatch.builders import LEAD, STRANGER, an_envelope, an_id, an_order, said

SIGN = SignOrder(order_id=an_order().id)
DEEP = b'{"more":' + b"[" * 50_000 + b"]" * 50_000 + b"}"
COMPLETE = CompleteOrder(order_id=an_order().id, result_id=an_id("result"), result_sha256="ab" * 32)


@pytest.mark.parametrize("payload", SAMPLES, ids=lambda payload: payload.type)
def test_a_departments_message_is_read_as_what_its_officer_would_ask(payload: Payload) -> None:
    request = read(said(payload, message_id=an_id("message")))
    assert request.origin == Sender(LEAD, an_id("message"))
    assert request.command.type == payload.type
    if isinstance(payload, Reconcile):
        assert request.command.step is None
        return
    step = request.command.step
    assert type(step) is getattr(commands, type(payload).__name__)
    asked = msgspec.to_builtins(payload) | {"command_id": str(request.command_id), "expected_version": None}
    assert msgspec.to_builtins(step) == asked


def test_every_message_of_a_department_has_a_sample() -> None:
    assert {type(payload) for payload in SAMPLES} == set(FROM_DEPARTMENT)


def test_the_sender_is_whom_the_broker_vouches_for_with_that_departments_role_alone() -> None:
    principal = read(said(SIGN)).context.require_principal()
    assert principal.scope == {"department": LEAD}
    assert principal.roles == {"department"}


@pytest.mark.parametrize("user", [None, "", "gateway", "operator", "department.", f"department.{STRANGER}"])
def test_a_message_that_no_department_signs_with_its_own_key_is_unsigned(user: str | None) -> None:
    with pytest.raises(UnsignedSender):
        verify_sender(said(SIGN, user_id=user))


def test_a_department_may_not_speak_under_anothers_key() -> None:
    with pytest.raises(UnsignedSender):
        read(said(SIGN, routing_key=STRANGER))


@pytest.mark.parametrize(
    "body",
    [
        b"",
        b"{",
        b"\xff\xfe",
        b'{"id":"no"}',
        an_envelope(SIGN, LEAD, None).replace(b"order.sign.v1", b"order.sign.v9"),
        an_envelope(SIGN, LEAD, None).replace(b'"data":{', b'"data":{"more":1,'),
        an_envelope(SIGN, LEAD, None).replace(b'"specversion":"1.0"', b'"specversion":"2.0"'),
        an_envelope(COMPLETE, LEAD, None).replace(b"result_id", b"result_no"),
        DEEP,
        an_envelope(SIGN, LEAD, None).replace(b'"data":{', b'"data":{"more":' + DEEP + b","),
    ],
)
def test_what_cannot_be_read_is_a_malformed_request(body: bytes) -> None:
    with pytest.raises(MalformedRequest):
        read(said(body))


SUSPEND = {"type": "department.order.ask_suspension.v1"}


@pytest.mark.parametrize(
    ("changes", "field", "reason"),
    [
        ({"id": "sign-1"}, "id", "expected_uuid"),
        ({"id": 1}, "id", "expected_uuid"),
        ({"time": "2023/7/10"}, "time", "expected_time"),
        ({"sequence": "1"}, "sequence", "expected_integer"),
        ({"sequence": 0}, "sequence", "invalid_value"),
        ({"specversion": 1.0}, "specversion", "expected_string"),
        ({"subject": ""}, "subject", "invalid_value"),
        ({"type": "sign"}, "type", "invalid_value"),
        ({"data": "{}"}, "data", "expected_object"),
        ({"data": {}}, "data.order_id", "missing"),
        ({"data": {"orderId": 1}}, "data.orderId", "unknown_field"),
        ({"data": {"tel13800138000": 1}}, "data", "unknown_field"),
        (SUSPEND | {"data": {"reason": "李桂芳不在家"}}, "data.reason", "invalid_value"),
        (SUSPEND | {"data": {"review_on": "明天"}}, "data.review_on", "expected_date"),
        (b"{}", "id", "missing"),
        (b"[]", None, "expected_object"),
        (b"{", None, "expected_json"),
        (b"<order/>", None, "expected_json"),
        ('{"source":"水务"}'.encode("gbk"), None, "expected_json"),
    ],
)
def test_a_mistake_is_named_by_field_and_reason_without_its_content(
    changes: dict[str, object] | bytes, field: str | None, reason: str
) -> None:
    valid = msgspec.json.decode(an_envelope(SIGN, LEAD, None))
    with pytest.raises(MalformedMessage) as refused:
        read(said(changes if isinstance(changes, bytes) else msgspec.json.encode(valid | changes)))
    assert refused.value.mistake == (field, reason)


def test_a_message_is_answered_to_by_its_id_as_soon_as_that_can_be_read() -> None:
    body = msgspec.json.encode({"id": an_id("message"), "data": 1})
    assert get_message_id(said(body)) == an_id("message")


def test_a_message_without_a_readable_id_has_one_made_of_its_body() -> None:
    first, second = get_message_id(said(b"{")), get_message_id(said(DEEP))
    assert isinstance(first, UUID)
    assert first == get_message_id(said(b"{"))
    assert first != second


def test_two_departments_never_share_a_command_even_when_they_share_a_message_id() -> None:
    ids = {derive_command_id(Sender(code, an_id("message"))) for code in (LEAD, STRANGER)}
    assert len(ids) == 2


@pytest.mark.parametrize("unfit", ["", "x" * 65, "张三", "a\nb"])
def test_a_correlation_id_that_may_carry_a_text_is_not_passed_on(unfit: str) -> None:
    message_id = envelope.uuid7()
    body = an_envelope(SIGN, LEAD, message_id, correlation_id=unfit)
    assert read(said(body)).context.correlation_id == str(message_id)
    assert read(said(SIGN)).context.correlation_id == "mine"

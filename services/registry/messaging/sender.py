"""Sends due deliveries and fetches their receipts.

Each attempt is recorded before and after it is made, in separate transactions. A process killed in between
leaves the state `sending`, which counts as unknown. A message that may have arrived is never sent again on
the same channel, unless it is urgent and the vendor drops duplicates.
"""

import math
import time
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from functools import lru_cache, partial
from typing import Any, Protocol, cast
from uuid import UUID

import structlog

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from contracts.retention import get_period
from services.quiet_hours import is_day
from services.registry import metrics
from services.registry.messaging.delivery import alibaba_cloud, contact_repository, repository, tencent_cloud
from services.registry.messaging.delivery.alibaba_cloud import AlibabaCloud
from services.registry.messaging.delivery.budget import hold_back, list_budgets
from services.registry.messaging.delivery.mail import MailServer
from services.registry.messaging.delivery.message import (
    NO_ROOM,
    NOT_FOLLOWED,
    Channel,
    Content,
    Email,
    Outcome,
    StaffMessage,
    State,
    TemplateMessage,
    TextMessage,
    WebhookMessage,
    adjust_urgent_outcome,
    compute_retry_delay,
)
from services.registry.messaging.delivery.repository import ClaimedDelivery, Failures, Result
from services.registry.messaging.delivery.settings import (
    DeliverySettings,
    SmsSettings,
    get_delivery_settings,
    is_configured,
)
from services.registry.messaging.delivery.webhook import Webhook
from services.registry.messaging.delivery.wechat import Wechat
from services.registry.messaging.delivery.wecom import Wecom
from services.registry.messaging.notices.handlers import list_delivery_ids, send_by_fallback

log = structlog.get_logger()

KEPT = get_period("registry", "delivery")
# Vendors answer slowly, so a batch is sent concurrently. A killed process leaves at most one batch unknown.
BATCH_SIZE = 50
# A process that is asked to stop finishes its turn first.
_MAX_TURN_S = 3.0
FOLLOW_UP_S = 10.0

OF_ONE_PHONE = (NO_ROOM, *alibaba_cloud.OF_ONE_PHONE, *tencent_cloud.OF_ONE_PHONE)
_NOT_CONFIGURED = Outcome(State.WAITING, reason="not_configured")
# After these, news take the next channel too.
_UNREACHED = (Outcome(State.FAILED, NOT_FOLLOWED), Outcome(State.EXPIRED, NO_ROOM))


def send_due(database: Database, channel: Channel, *, every_s: float = 1.0) -> int:
    """Send due messages, up to the channel's rate limit for `every_s`; return the number of attempts."""
    return _process_due(database, channel, unsent=True, every_s=every_s) if is_configured(channel) else 0


def follow_up(database: Database) -> int:
    """Fetch due receipts and resolve interrupted deliveries; return how many were processed.

    Receipts are postponed while many messages are queued, because each costs a request. Messages queued for a
    channel that is no longer configured expire here.
    """
    with database.reading() as connection:
        channels = repository.find_due_channels(
            connection, is_day=is_day(cell_now(connection)), limit=BATCH_SIZE
        )
    turn = partial(_process_due, database, every_s=FOLLOW_UP_S)
    expired = sum(turn(each, unsent=True) for each in channels if not is_configured(each))
    return expired + sum(
        turn(each, unsent=False) for each, waiting in channels.items() if waiting < BATCH_SIZE
    )


def mark_overdue(database: Database) -> None:
    """Mark urgent messages as overdue if their channel has not accepted them in time.

    An overdue message counts as failing, but its channel keeps trying to send it. This function calls no
    vendor, so a slow vendor cannot delay it.
    """
    with database.writing(Context.for_system()) as uow:
        repository.mark_overdue(uow.connection)


def measure_failures(database: Database) -> None:
    """Update the failure gauges of each channel."""
    with database.reading() as connection:
        found = repository.count_failures(connection, of_one_recipient=OF_ONE_PHONE)
    for channel in Channel:
        failures = found.get(channel, Failures())
        metrics.FAILING.labels(channel.value, "waiting").set(failures.waiting)
        metrics.FAILING.labels(channel.value, "lost").set(failures.lost)
        metrics.URGENT_FAILING.labels(channel.value).set(failures.urgent)


def delete_old(database: Database) -> None:
    """Delete the records of deliveries that were finished a month ago, and addresses of closed accounts."""
    with database.writing(Context.for_system()) as uow:
        contact_repository.delete_for_closed_accounts(uow.connection)
        repository.delete_old(uow.connection, window=KEPT)


def _process_due(database: Database, channel: Channel, *, unsent: bool, every_s: float) -> int:
    """Process the due deliveries of a channel.

    A single delivery is tried first, so that the rest are not sent to a vendor that is failing.
    """
    max_count = math.ceil(get_delivery_settings().rates[channel] * every_s)
    number, until = 0, time.monotonic() + _MAX_TURN_S
    with database.reading() as connection:
        by_day = is_day(cell_now(connection))
    with ThreadPoolExecutor(BATCH_SIZE) as threads:
        while number < max_count and time.monotonic() < until:
            limit = min(BATCH_SIZE, max_count - number) if number else 1
            with database.autocommitting() as connection:
                due = repository.claim(connection, channel, unsent=unsent, limit=limit, is_day=by_day)
            if not due:
                break
            if unsent:
                outcomes = _send_all(due, _apply_budgets(database, channel, due), threads)
            else:
                outcomes = list(threads.map(_fetch_receipt, due))
            _record_outcomes(database, channel, zip(due, outcomes, strict=True))
            number += len(due)
            if unsent and all(map(_is_vendor_failure, outcomes)):
                break
    return number


def _is_vendor_failure(outcome: Outcome) -> bool:
    return outcome.state in (State.WAITING, State.UNKNOWN) and outcome.reason not in OF_ONE_PHONE


def _apply_budgets(database: Database, channel: Channel, due: list[ClaimedDelivery]) -> dict[UUID, Outcome]:
    """Return the outcomes of the deliveries that must be held back, because a recipient's limit is reached.

    The most important deliveries use up the limits first. Only one process at a time sends on a channel, so
    the counts cannot change meanwhile.
    """
    budgets = list_budgets(channel, get_delivery_settings(), now=due[0].attempted_at)
    if not budgets:
        return {}
    with database.autocommitting() as connection:
        counts = [(each, repository.count_sent(connection, due, since=each.since)) for each in budgets]
    held = {}
    unexpired = (each for each in due if not each.expired)
    for delivery in sorted(unexpired, key=_rank):
        recipient = delivery.recipient_index
        for budget, sent in counts:
            if outcome := hold_back(channel, delivery.notice, budget, used=sent[recipient]):
                held[delivery.delivery_id] = outcome
                break
        if delivery.delivery_id not in held:
            for _, sent in counts:
                sent[recipient] += 1
    return held


def _rank(delivery: ClaimedDelivery) -> tuple[bool, bool]:
    """Return a sort key that puts urgent messages first, and optional news last."""
    return not delivery.is_urgent, delivery.notice is not None and not delivery.notice.mandatory


def _send_all(
    due: list[ClaimedDelivery], held: Mapping[UUID, Outcome], threads: ThreadPoolExecutor
) -> list[Outcome]:
    """Send what is not `held`, concurrently; a mailing is sent as one request, which costs far less CPU."""
    mailings: dict[UUID, dict[UUID, TextMessage]] = defaultdict(dict)
    for each in due:
        is_to_send = not each.expired and each.delivery_id not in held
        if isinstance(each.content, TextMessage) and each.content.mailing and is_to_send:
            mailings[each.content.mailing][each.delivery_id] = each.content
    found: dict[UUID, Outcome | None] = dict(held)
    if (client := find_sms_client()) is not None:
        sent = threads.map(client.send_mailing, mailings, [[*each.values()] for each in mailings.values()])
        found |= {key: outcome for keys, outcome in zip(mailings.values(), sent, strict=True) for key in keys}
    sent_singly = threads.map(_send_one, [each for each in due if not found.get(each.delivery_id)])
    return [found.get(each.delivery_id) or next(sent_singly) for each in due]


def _send_one(delivery: ClaimedDelivery) -> Outcome:
    if delivery.expired:
        return Outcome(State.EXPIRED, reason=delivery.reason)
    client = get_clients().get(type(delivery.content))
    return _NOT_CONFIGURED if client is None else client.send(delivery.delivery_id, delivery.content)


def _fetch_receipt(delivery: ClaimedDelivery) -> Outcome:
    """Ask the vendor for a delivery's status. Without an answer, the known status is returned."""
    interrupted = delivery.state is State.SENDING
    known = Outcome(State.UNKNOWN, "interrupted") if interrupted else Outcome(delivery.state, delivery.reason)
    client = find_sms_client()
    if client is None or not isinstance(delivery.content, TextMessage):
        return known
    day = to_local_day(delivery.attempted_at)
    found = client.inquire(delivery.delivery_id, delivery.content, on=day, receipt=delivery.receipt)
    return known if found is None else found


def _record_outcomes(
    database: Database, channel: Channel, outcomes: Iterable[tuple[ClaimedDelivery, Outcome]]
) -> None:
    """Store the outcomes, queue failed notices on their next channel, and update logs and metrics."""
    results = [_build_result(channel, taken, outcome) for taken, outcome in outcomes]
    failed = [
        taken.notice
        for taken, outcome, _ in results
        if taken.notice and outcome.state in (State.FAILED, State.EXPIRED)
    ]
    if failed:
        with database.writing(Context.for_system()) as uow:
            repository.record_results(uow.connection, results)
            unreached = [one.notice for one, end, _ in results if one.notice and end in _UNREACHED]
            send_by_fallback(failed, uow, unreached=unreached)
    else:
        # A statement by itself takes one round trip, a unit of work four.
        with database.autocommitting() as connection:
            repository.record_results(connection, results)
    _limit_other_channels(database, channel, results)
    for taken, outcome, _ in results:
        _log_and_count_outcome(channel, taken, outcome)


def _build_result(channel: Channel, delivery: ClaimedDelivery, outcome: Outcome) -> Result:
    if delivery.is_urgent:
        outcome = adjust_urgent_outcome(outcome, channel, attempts=delivery.attempts)
    pause = compute_retry_delay(
        outcome,
        attempts=delivery.attempts,
        inquiries=delivery.inquiries,
        confirmed=channel is Channel.SMS,
        urgent=delivery.is_urgent,
    )
    return Result(delivery, outcome, pause)


def _limit_other_channels(database: Database, channel: Channel, results: Iterable[Result]) -> None:
    """Make an urgent message expire soon on its other channels, once it has arrived on this channel."""
    arrived = State.DELIVERED if channel is Channel.SMS else State.ACCEPTED
    others = [
        each
        for taken, outcome, _ in results
        if taken.notice and taken.is_urgent and outcome.state is arrived
        for each in list_delivery_ids(taken.notice)
    ]
    if others:
        with database.autocommitting() as connection:
            repository.expire_soon(connection, others)


def _log_and_count_outcome(channel: Channel, delivery: ClaimedDelivery, outcome: Outcome) -> None:
    if outcome.state is not delivery.state:
        metrics.DELIVERIES.labels(channel.value, outcome.state.value).inc()
    if outcome.reason != delivery.reason:
        log.warning(
            "delivery.not_confirmed",
            delivery_id=str(delivery.delivery_id),
            channel=channel.value,
            state=outcome.state.value,
            reason=outcome.reason,
        )


class Client(Protocol):
    """The interface of a channel's client."""

    def send(self, delivery_id: UUID, message: Any, /) -> Outcome:
        """Send a message."""

    def find_problem(self) -> str:
        """Return why the channel cannot send, or an empty string."""


class SmsClient(Client, Protocol):
    """The interface of a vendor of text messages."""

    def send_mailing(self, mailing: UUID, messages: Sequence[TextMessage], /) -> Outcome | None:
        """Send one text to several phones in one request; return None if each must be sent by itself."""

    def inquire(
        self, delivery_id: UUID, message: TextMessage, /, *, on: date, receipt: str
    ) -> Outcome | None:
        """Fetch the status of a message that got the number `receipt` on a day; None if there is none."""

    def preview(self, message: TextMessage, /) -> list[str]:
        """Return the values that a message would be sent with."""


def find_sms_client() -> SmsClient | None:
    """Return this process's client for text messages, or None if they are not set up."""
    return cast("SmsClient | None", get_clients().get(TextMessage))


@lru_cache(maxsize=1)
def get_clients() -> Mapping[type[Content], Client]:
    """Return this process's clients by message type, for the configured channels."""
    return build_clients(get_delivery_settings())


def build_clients(settings: DeliverySettings) -> dict[type[Content], Client]:
    """Return the clients of the channels that are set up."""
    found: dict[type[Content], Client] = {}
    if settings.sms is not None:
        found[TextMessage] = _make_sms_client(settings.sms)
    if settings.email is not None:
        found[Email] = MailServer(settings.email)
    if settings.wechat is not None:
        found[TemplateMessage] = Wechat(settings.wechat)
    if settings.wecom is not None:
        found[StaffMessage] = Wecom(settings.wecom)
    if settings.webhook is not None:
        found[WebhookMessage] = Webhook(settings.webhook)
    return found


def _make_sms_client(settings: SmsSettings) -> SmsClient:
    if settings.tencent is None:
        return AlibabaCloud(settings)
    return tencent_cloud.TencentCloud(settings, settings.tencent)

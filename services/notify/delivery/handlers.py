"""Passes due deliveries to registry, and records the channels by which people can be reached."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from uuid import UUID, uuid5

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.envelope import uuid7
from contracts.notify.events import Notice, NoticesDue
from contracts.registry.events import ReachChanged
from contracts.vocabulary import DeliveryChannel
from services.notify.delivery import repository
from services.notify.delivery.deceased import find_deceased
from services.notify.delivery.repository import DueDelivery, Reaches
from services.notify.message.kinds import KINDS, ORDER_REMINDERS, Kind
from services.notify.message.repository import load_subjects
from services.notify.message.secrecy import SecretsSince, load_confidential_since
from services.notify.message.timing import (
    REPEAT_AFTER,
    choose_channels,
    choose_repeat_channels,
    compute_send_time,
)
from services.notify.reference.repository import Category, load_categories
from services.notify.texts.community import PATHS, CommunityTemplate
from services.notify.texts.keys import AnyTemplate, get_template
from services.notify.texts.matter_paths import build_path
from services.notify.texts.matters import MatterTemplate
from services.notify.texts.rendering import name_case, render_text
from services.notify.texts.subject import CaseSubject

BATCH_SIZE = 500
_IDS = UUID("5c1f6f0a-3a52-4b8e-9d63-0f0c8a8f2f10")
DAILY = "daily"
# More would not fit into a message of WeCom.
_LISTED_REMINDERS = 10
# These send only an approved template, which cannot speak for a reminder of another kind.
_BY_TEMPLATE = frozenset({DeliveryChannel.SMS, DeliveryChannel.WECHAT})


def save_reach(event: ReachChanged, uow: UnitOfWork) -> None:
    """Save the delivery channels that are available for each person in the event."""
    for each in event.persons:
        uow.store(Reaches).append(each)


def hand_over(database: Database) -> int:
    """Ask registry to send all due deliveries; return the number of messages."""
    total = 0
    while True:
        context = Context.for_system()
        with database.writing(context) as uow:
            due = repository.lock_due(uow.connection, now=uow.now, limit=BATCH_SIZE)
            is_full = len(due) == BATCH_SIZE
            if is_full:
                # The last person may have more, and the news of a day are one message.
                due = [each for each in due if each.person != due[-1].person] or due
            notices = _process_due(_add_waiting_reminders(due, uow), uow) if due else []
            if notices:
                batch = str(uuid7())
                event = NoticesDue(notices=tuple(notices))
                uow.outbox.event(event, subject=batch, sequence=1, ordering_key=batch)
        total += len(notices)
        if not is_full:
            return total


def _add_waiting_reminders(due: list[DueDelivery], uow: UnitOfWork) -> list[DueDelivery]:
    """Return `due` with further reminders brought forward, so that a person gets them all in one message.

    Whoever is due a reminder about an order now also gets those that were planned for later.
    """
    reminders = (each for each in due if each.template in ORDER_REMINDERS and not each.is_repeat)
    people = {each.person for each in reminders if _list_channels_to_try(each)}
    known = {(each.event_id, each.person) for each in due}
    unsent = repository.lock_unsent(uow.connection, people, ORDER_REMINDERS) if people else []
    return due + [
        each._replace(due_at=min(each.due_at, uow.now))
        for each in unsent
        if (each.event_id, each.person) not in known
    ]


def _process_due(due: list[DueDelivery], uow: UnitOfWork) -> list[Notice]:
    """Postpone the deliveries that must wait, and return the notices for the rest."""
    later, done, finished = [], [], []
    for each in due:
        at = compute_send_time(_get_message_kind(each), each.preference, each.due_at, now=uow.now)
        channels = _list_channels_to_try(each)
        if at > uow.now and channels:
            later.append((each, at))
            continue
        done.append(each)
        if choose_repeat_channels(_get_message_kind(each), channels):
            later.append((each._replace(is_repeat=True), uow.now + REPEAT_AFTER))
        else:
            finished.append(each)
    repository.postpone(uow.connection, later)
    repository.finish(uow.connection, finished)
    categories = load_categories(uow.connection, sorted({each.category for each in done if each.category}))
    dead = find_deceased(uow.connection, {each.person for each in done})
    sent = [each for each in done if _list_channels_to_try(each) and each.person not in dead]
    subjects = load_subjects(uow.connection, {each.case_id for each in sent if each.number})
    secrets = load_confidential_since(
        uow.connection, {(each.person, each.case_id, each.number) for each in sent if each.number}
    )
    return list(_build_notices(sent, subjects, categories, secrets))


def _get_message_kind(due: DueDelivery) -> Kind:
    return Kind.OPTIONAL if due.template is None else KINDS.get(get_template(due.template), Kind.OPTIONAL)


def _list_channels_to_try(due: DueDelivery) -> tuple[DeliveryChannel, ...]:
    """Return the channels to try; none if the message has been read or deleted meanwhile."""
    if due.template is None or due.is_read:
        return ()
    kind = _get_message_kind(due)
    channels = choose_channels(kind, due.preference, due.reached_by)
    return choose_repeat_channels(kind, channels) if due.is_repeat else channels


def _build_notices(
    due: list[DueDelivery],
    subjects: Mapping[UUID, CaseSubject],
    categories: Mapping[str, Category],
    secrets: SecretsSince,
) -> Iterator[Notice]:
    """Yield a notice for each delivery, combining a daily digest, and the reminders of orders."""
    daily: dict[UUID, list[Notice]] = defaultdict(list)
    reminders: dict[tuple[object, ...], list[Notice]] = defaultdict(list)
    for each in due:
        kind = _get_message_kind(each)
        notice = _build_notice(each, kind, subjects.get(each.case_id), categories.get(each.category or ""))
        notice = replace(notice, secret_since=secrets.get((each.person, each.case_id)))
        if kind is Kind.OPTIONAL and each.preference.daily:
            daily[each.person].append(notice)
        elif each.template in ORDER_REMINDERS:
            template = each.template if _BY_TEMPLATE.intersection(each.reached_by) else None
            reminders[each.person, each.is_repeat, notice.secret_since, template].append(notice)
        else:
            yield notice
    for notices in reminders.values():
        yield notices[0] if len(notices) == 1 else _combine_reminders(notices)
    for notices in daily.values():
        yield notices[0] if len(notices) == 1 else _build_daily_digest(notices)


def _build_notice(
    due: DueDelivery, kind: Kind, subject: CaseSubject | None, category: Category | None
) -> Notice:
    """Build the notice for a due delivery, with its rendered text."""
    template = get_template(due.template or "")
    name = name_case(template, subject, category, number=due.number)
    text = render_text(template, number=due.number, name=name, figures=due.figures)
    return Notice(
        notice_id=uuid5(_IDS, f"{due.event_id} {due.person}"),
        person_id=due.person,
        template=template.value,
        channels=_list_channels_to_try(due),
        number=due.number,
        subject_zh="" if name is None else name.zh,
        text_zh=text.zh,
        text_en=text.en,
        path=_link_path(due, template),
        mandatory=kind is not Kind.OPTIONAL,
        urgent=kind is Kind.URGENT,
        announcement_id=due.case_id if template.startswith("announcement.") else None,
    )


def _link_path(due: DueDelivery, template: AnyTemplate) -> str:
    """Return the client page that a message links to."""
    if isinstance(template, CommunityTemplate):
        return PATHS[template.partition(".")[0]]
    if isinstance(template, MatterTemplate):
        return build_path(template, due.case_id)
    if due.vote_id is not None:
        return f"/votes/{due.vote_id}"
    return "/orders" if template.startswith("order.") else f"/cases/{due.case_id}"


def _combine_reminders(notices: list[Notice]) -> Notice:
    """Combine reminders into one notice, which has the subject of the most serious."""
    gravest_first = sorted(notices, key=lambda each: (ORDER_REMINDERS.index(each.template), each.notice_id))
    first = gravest_first[0]
    count = len(notices)
    # The subject counts only the cases that have the same kind of reminder as the first.
    alike = len({each.number for each in notices if each.template == first.template})
    listed = gravest_first[:_LISTED_REMINDERS]
    return replace(
        first,
        subject_zh=f"{first.subject_zh}等{alike}件" if first.subject_zh and alike > 1 else first.subject_zh,
        text_zh="\n".join([f"{count}条催办提醒，请查看待办。", *(each.text_zh for each in listed)]),
        text_en="\n".join(
            [f"{count} reminders; please see your to-dos.", *(each.text_en for each in listed)]
        ),
    )


def _build_daily_digest(notices: list[Notice]) -> Notice:
    """Combine several notices into a digest, whose `number` field holds the count of notices."""
    return replace(
        notices[0],
        template=DAILY,
        number=str(len(notices)),
        subject_zh="",
        text_zh="\n".join(each.text_zh for each in notices),
        text_en="\n".join(each.text_en for each in notices),
        path="/messages",
        secret_since=min((each.secret_since for each in notices if each.secret_since), default=None),
    )


EVENTS = (on(ReachChanged, save_reach),)

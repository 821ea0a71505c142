"""Keeps the copy of the duty numbers, and queues text messages to them."""

from datetime import timedelta
from uuid import UUID, uuid5

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import SYSTEM
from chassis.processing.events import on
from chassis.processing.queries import answer_in_context
from chassis.refusal import Forbidden
from contracts.notify.events import DutyCalled, Notice
from contracts.registry.queries.duty import CopyDutyPhones
from services.registry.duty.pacing import parse_mobile, plan_text
from services.registry.duty.repository import DutyMobiles, replace_mobiles
from services.registry.messaging.delivery.message import DUTY, Channel, Delivery
from services.registry.messaging.delivery.repository import Deliveries
from services.registry.messaging.delivery.settings import get_delivery_settings
from services.registry.messaging.notices.composing import ChannelConfig, ComposedMessage, compose_all
from services.registry.messaging.notices.handlers import load_channel_config

# A provider that comes back after a long outage must not send a night's texts at once.
_LIFETIME = timedelta(hours=1)
_NOBODY = UUID(int=0)


def copy_duty_phones(database: Database, context: Context, query: CopyDutyPhones) -> None:
    """Store the duty numbers that are mobile numbers, and so can get text messages. Raises: Forbidden."""
    if not context.require_principal().has(SYSTEM):
        raise Forbidden
    phones = {unit: mobile for unit, typed in query.phones.items() if (mobile := parse_mobile(typed))}
    with database.writing(context) as uow:
        replace_mobiles(uow.connection, phones)


def text_duty_number(event: DutyCalled, uow: UnitOfWork) -> None:
    """Queue a text message to a unit's duty number, if that is a mobile one."""
    mobiles = uow.store(DutyMobiles)
    known = mobiles.get(event.unit)
    mobile = None if known is None else plan_text(known, event, now=uow.now)
    if mobile is None:
        return
    mobiles.put(event.unit, mobile)
    for each in _compose(event, mobile.phone, load_channel_config(uow)):
        delivery = Delivery(
            delivery_id=uuid5(event.call_id, each.channel.value),
            content=each.content,
            lifetime=_LIFETIME,
            notice=each.notice,
            delay=mobile.texts[-1].send_at - uow.now,
        )
        uow.store(Deliveries).append(delivery)


def _compose(event: DutyCalled, phone: str, config: ChannelConfig) -> list[ComposedMessage]:
    """Return the messages to a duty number. They give only the case's number.

    If the template is not approved, the message is queued anyway, so that the operator sees why it fails.
    """
    notice = Notice(
        notice_id=event.call_id,
        person_id=_NOBODY,
        template=DUTY,
        channels=(Channel.SMS, Channel.WEBHOOK),
        number=event.number,
        text_zh=f"紧急：案件{event.number}需要贵单位立即处理，请打开桥头查看全部待办。",
        text_en=f"Urgent: case {event.number} needs you now. Please look at all your to-dos in Qiaotou.",
        path="/desk",
        urgent=True,
    )
    contacts = {Channel.SMS: phone, Channel.WEBHOOK: f"tel:{phone}"}
    unchecked = config._replace(channels=get_delivery_settings().channels, approved={})
    return compose_all(notice, contacts, config) or compose_all(notice, contacts, unchecked)


EVENTS = (on(DutyCalled, text_duty_number, loads=((DutyMobiles, lambda event: event.unit),)),)
QUERIES = (answer_in_context(CopyDutyPhones, copy_duty_phones),)

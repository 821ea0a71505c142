"""Confirms the phone numbers that staff have entered, and notifies the old numbers."""

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden, Invalid
from contracts.notify.events import Notice
from contracts.procedures import CENTRE
from contracts.registry.commands.sessions import ConfirmPhone
from contracts.registry.views.phones import PhoneConfirmed
from services.registry.accounts.sessions.repository import ChangedAccounts
from services.registry.messaging.delivery.message import Channel, Delivery, Template
from services.registry.messaging.delivery.repository import Deliveries
from services.registry.messaging.notices.composing import ChannelConfig, compose
from services.registry.messaging.notices.handlers import LIFETIME, load_channel_config
from services.registry.residents.people import reads
from services.registry.residents.people.caller import parse_phone
from services.registry.residents.people.errors import UnknownPerson
from services.registry.residents.people.phone_changes import PhoneChange, PhoneChangeStore
from services.registry.residents.people.repository import PersonStore

_TO_NOTIFY = "WHERE old_number IS NOT NULL ORDER BY position LIMIT 200 FOR UPDATE SKIP LOCKED"


def confirm_phone(message: ConfirmPhone, uow: UnitOfWork) -> PhoneConfirmed:
    """核实号码: confirm that a phone number entered by staff belongs to the person.

    Raises: Forbidden, UnknownPerson, Conflict, Invalid.
    """
    principal = uow.principal
    changes = uow.store(PhoneChangeStore)
    if not principal.has(*CENTRE):
        raise Forbidden
    person = uow.store(PersonStore).get(message.person_id)
    if person is None:
        raise UnknownPerson
    change = changes.lock_latest(person.person_id)
    if change is None or change.is_removal or change.confirmed_at is not None:
        raise Conflict("this person has no number that awaits confirmation; reload the page")
    is_local = reads.find_person_community(uow.connection, person.person_id) in principal.communities
    if is_local or principal.account == change.changed_by:
        raise Forbidden("ask an inspector or dispatcher who has no part in this change or this community")
    if parse_phone(message.phone, demo=True) != person.phone:
        raise Invalid(
            "another number is on record; check your typing, then ask the community why", field="phone"
        )
    confirmed = replace(change, confirmed_at=uow.now, confirmed_by=principal.account, checked=message.checked)
    changes.put(change.change_id, confirmed)
    uow.store(ChangedAccounts).append(person.person_id)
    return PhoneConfirmed(person_id=person.person_id)


def notify_old_numbers(database: Database) -> None:
    """Queue a message to each number that was replaced or removed, then delete the number."""
    while True:
        with database.writing(Context.for_system()) as uow:
            changes = uow.store(PhoneChangeStore)
            found = changes.lock_where(_TO_NOTIFY, {})
            if not found:
                return
            config = load_channel_config(uow)
            for each in found:
                if delivery := _build_delivery(each, config):
                    uow.store(Deliveries).append(delivery)
                changes.put(each.change_id, replace(each, old_number=None, old_number_told=bool(delivery)))


def _build_delivery(change: PhoneChange, config: ChannelConfig) -> Delivery | None:
    """Build the message to a person's old phone number, or return None if no channel can send it.

    The old number may now belong to a stranger.
    """
    contacts = {Channel.SMS: change.old_number or "", Channel.WEBHOOK: f"tel:{change.old_number}"}
    notice = Notice(
        notice_id=change.change_id,
        # Not the person's id: a second change or the new holder's preferences would cancel it.
        person_id=change.change_id,
        template=Template.PHONE_CHANGED,
        channels=tuple(contacts),
        number="",
        text_zh="本号码在社区居民登记中已被更换或删除。如非本人或家人申请，请联系区指导中心。",
        text_en="This number was replaced or removed in the register of residents. "
        "If neither you nor your family asked for that, tell the district's guidance centre.",
        path="/",
    )
    message = compose(notice, contacts, config)
    if message is None:
        return None
    return Delivery(
        delivery_id=change.change_id, content=message.content, lifetime=LIFETIME, notice=message.notice
    )


COMMANDS: tuple[CommandRoute, ...] = (
    command(ConfirmPhone, confirm_phone, loads=((PersonStore, lambda message: message.person_id),)),
)

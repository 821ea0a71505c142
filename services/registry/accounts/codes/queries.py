"""Handlers that send one-time codes and sign people in; the first sign-in creates the account."""

import hmac
import secrets
from datetime import timedelta
from math import ceil
from uuid import UUID, uuid4

import msgspec

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.queries import answer_anyone, answer_in_context
from chassis.refusal import Refusal, Unavailable
from chassis.tables.values import is_phone
from contracts.registry.queries.sessions import GetCodeDelivery, ListPhoneHolders, RequestCode, SignInByCode
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.people import CodeRequested, PhoneHolder, PhoneHolders
from contracts.registry.views.sessions import CodeDelivery
from contracts.retention import get_period
from services.registry import metrics
from services.registry.accounts.account import check_account
from services.registry.accounts.codes import guests, repository
from services.registry.accounts.codes.errors import (
    NoGuestReports,
    NoMoreCodes,
    TooManyCodes,
    WrongCode,
    WrongProof,
)
from services.registry.accounts.codes.sink import get_sink
from services.registry.accounts.handlers import define_account, load_posting
from services.registry.accounts.repository import AccountStore
from services.registry.accounts.sessions import repository as sessions
from services.registry.accounts.sessions.handlers import build_account
from services.registry.messaging.delivery.message import (
    Channel,
    Content,
    Delivery,
    Template,
    TextMessage,
    WebhookMessage,
)
from services.registry.messaging.delivery.repository import Deliveries
from services.registry.messaging.delivery.settings import get_delivery_settings, is_configured
from services.registry.places.district.repository import load_district
from services.registry.residents.people import masking
from services.registry.residents.people import reads as reads_people
from services.registry.residents.people.caller import parse_phone
from services.registry.residents.people.errors import ProofNeeded, SeveralPersons
from services.registry.residents.people.person import Person
from services.registry.residents.people.phone_changes import find_unconfirmed
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.people.settings import get_person_settings

DIGITS, TRIES, CODES_A_DAY = 6, 5, 10
# Guests may use only a share of the daily codes, and one client address only a few.
GUESTS_SHARE, GUEST_CODES_OF_ADDRESS = 0.1, 50
# The characters at the end of an identity number that prove who signs in.
PROOF = 4
LIFETIME, DAY = timedelta(minutes=10), timedelta(days=1)


def request_code(database: Database, context: Context, query: RequestCode) -> CodeRequested:
    """Send a code to a phone, without revealing whether the number is registered.

    Raises: Invalid, TooManyCodes, NoMoreCodes, Unavailable.
    """
    phone = parse_phone(query.phone, demo=True)
    channel, outlet = _find_code_channel(), get_sink()
    if channel is None and outlet is None:
        raise Unavailable("codes cannot be sent here; please go to the community service centre")
    request_id = uuid4()
    code = f"{secrets.randbelow(10**DIGITS):0{DIGITS}d}"
    phone_index = b"".join(get_person_settings().vault.list_person_indexes(phone, column="phone"))
    address_index = get_person_settings().vault.index(query.address, column="address")
    with database.writing(context) as uow:
        repository.lock(uow.connection, phone_index)
        asked = repository.count_recent_requests(uow.connection, phone_index, window=DAY)
        if asked.number >= CODES_A_DAY:
            raise TooManyCodes(retry_after_s=max(1, ceil(asked.oldest_counts_for_s)))
        takes_guests = _can_send_to_guest(repository.count_sent(uow.connection, address_index, window=DAY))
        holders = reads_people.find_phone_holders(uow.connection, phone_index, on=to_local_day(uow.now))
        is_guest = not holders and takes_guests and _is_mobile(phone)
        made = repository.add(
            uow.connection,
            request_id,
            phone_index=phone_index,
            # So that the code is deleted with the person.
            person_id=next(iter(holders)) if len(holders) == 1 else None,
            code_hash=_hash_code(request_id, code),
        )
        if is_sent := bool(holders) or is_guest:
            guest_id = guests.find_or_create_guest(phone, uow) if is_guest else None
            repository.mark_sent(uow.connection, request_id, guest_id, address_index)
        if channel is not None and is_sent:
            uow.store(Deliveries).append(
                _build_code_delivery(request_id, channel, uow, phone=phone, code=code)
            )
    requested = CodeRequested(
        request_id=request_id, expires_at=made + LIFETIME, registered_only=not takes_guests
    )
    if channel is Channel.SMS or outlet is None or not is_sent:
        return requested
    outlet.send(request_id, code)
    # A real number may be a visitor's, whose reports others must not open.
    is_shown = outlet.is_demo and not is_phone(phone, demo=False)
    return msgspec.structs.replace(requested, demo_code=code) if is_shown else requested


def _can_send_to_guest(sent: repository.SentCodes) -> bool:
    """Return whether today's limits allow another sign-in code to be sent to a guest.

    Raises: NoMoreCodes if the district has reached its daily limit of codes for all users.
    """
    limit = get_delivery_settings().codes_a_day
    if sent.total >= limit:
        raise NoMoreCodes
    return sent.to_guests < limit * GUESTS_SHARE and sent.for_address < GUEST_CODES_OF_ADDRESS


def _is_mobile(phone: str) -> bool:
    return phone.startswith("1") and is_phone(phone, demo=get_person_settings().demo)


def get_code_delivery(_database: Database, _query: GetCodeDelivery) -> CodeDelivery:
    """Return whether codes can be sent to phones."""
    wechat = get_delivery_settings().wechat
    return CodeDelivery(
        by_phone=_find_code_channel() is not None or get_sink() is not None,
        wechat_app_id=None if wechat is None else wechat.app_id,
    )


def _find_code_channel() -> Channel | None:
    return next(filter(is_configured, (Channel.SMS, Channel.WEBHOOK)), None)


def sign_in(database: Database, context: Context, query: SignInByCode) -> AccountView:
    """Sign a resident in with a code and return their account.

    Raises: WrongCode, SeveralPersons, ProofNeeded, WrongProof, NoGuestReports.
    """
    with database.writing(context) as uow:
        found = _sign_in(query, uow)
    # A refused attempt must count too, so the refusal is raised only after the commit.
    metrics.SIGN_INS.labels(found.code if isinstance(found, Refusal) else "ok").inc()
    if isinstance(found, Refusal):
        raise found
    return found


def _sign_in(query: SignInByCode, uow: UnitOfWork) -> AccountView | Refusal:
    """Check a code, and sign in a guest or a resident.

    A refusal is returned, so that the attempt is saved.
    """
    tried = _try_code(query.request_id, query.code, uow)
    holders = _find_holders(tried, uow)
    if not holders and tried is not None and tried.guest_id is not None:
        repository.mark_used(uow.connection, query.request_id)
        return guests.sign_in_guest(tried.guest_id, uow) or WrongCode()
    if holders and query.as_guest:
        return _sign_in_former_guest(query.request_id, next(iter(holders)), uow)
    return _sign_in_holder(query, holders, uow)


def _sign_in_former_guest(request_id: UUID, holder_id: UUID, uow: UnitOfWork) -> AccountView | Refusal:
    """Sign a resident in to the guest account that they used before they were registered."""
    holder = uow.store(PersonStore).get(holder_id)
    if holder is None or holder.phone is None or not _still_has_phone(holder, request_id, uow):
        return WrongCode()
    guest_id = guests.find_guest(holder.phone, uow)
    if guest_id is None:
        return NoGuestReports()
    repository.mark_used(uow.connection, request_id)
    return guests.sign_in_guest(guest_id, uow) or WrongCode()


def _sign_in_holder(
    query: SignInByCode, holders: dict[UUID, str | None], uow: UnitOfWork
) -> AccountView | Refusal:
    """Sign in one of the residents whose phone number received the code.

    If several residents share the number, the caller must choose one of them. The caller may prove that
    choice with the last digits of the identity number.
    """
    if len(holders) > 1 and query.person_id is None:
        return SeveralPersons()
    person_id = query.person_id or next(iter(holders), None)
    person = uow.store(PersonStore).get(person_id) if person_id in holders else None
    # A correction may have been committed while this waited for the person's row.
    if person is None or not _still_has_phone(person, query.request_id, uow):
        return WrongCode()
    end = (query.id_number_end or "").upper()
    if not end and len(set(holders.values())) > 1:
        # The number may have been passed on to a stranger.
        return ProofNeeded()
    repository.mark_used(uow.connection, query.request_id)
    if len(holders) == 1:
        return refresh_account(person, uow)
    if end and (len(end) != PROOF or not (person.id_number or "").endswith(end)):
        return WrongProof()
    return msgspec.structs.replace(refresh_account(person, uow), shared_phone=not end)


def _still_has_phone(person: Person, request_id: UUID, uow: UnitOfWork) -> bool:
    phone_index = repository.find_phone_index(uow.connection, request_id)
    return person.person_id in reads_people.find_phone_holders(
        uow.connection, phone_index, on=to_local_day(uow.now)
    )


def list_phone_holders(database: Database, context: Context, query: ListPhoneHolders) -> PhoneHolders:
    """Return the residents who share the phone that a code was sent to. Raises: WrongCode."""
    with database.writing(context) as uow:
        persons = uow.store(PersonStore)
        found = [
            persons.get(each) for each in _find_holders(_try_code(query.request_id, query.code, uow), uow)
        ]
    if not found:
        raise WrongCode
    return PhoneHolders(
        items=tuple(
            PhoneHolder(
                person_id=each.person_id, name=masking.mask_name(each.name), born_in=each.birthday.year
            )
            for each in found
            if each is not None
        )
    )


def _try_code(request_id: UUID, code: str, uow: UnitOfWork) -> repository.StoredCode | None:
    """Count an attempt, and return the stored code if it is the right one."""
    tried = repository.try_code(uow.connection, request_id, tries=TRIES, lifetime=LIFETIME)
    is_right = tried is not None and hmac.compare_digest(tried.code_hash, _hash_code(request_id, code))
    return tried if is_right else None


def _find_holders(tried: repository.StoredCode | None, uow: UnitOfWork) -> dict[UUID, str | None]:
    """Return the persons whose phone received a code, as a map from person id to household."""
    if tried is None:
        return {}
    return reads_people.find_phone_holders(uow.connection, tried.phone_index, on=to_local_day(uow.now))


def delete_old_codes(database: Database) -> None:
    """Delete the sign-in codes that are past their retention period."""
    with database.writing(Context.for_system()) as uow:
        repository.delete_old(uow.connection, window=get_period("registry", "login_code"))


def _build_code_delivery(
    request_id: UUID, channel: Channel, uow: UnitOfWork, *, phone: str, code: str
) -> Delivery:
    """Build the delivery that sends a code by text message, or to the district's webhook."""
    content: Content = TextMessage(phone=phone, template=Template.CODE, values={"code": code})
    if channel is Channel.WEBHOOK:
        content = WebhookMessage(
            to=f"tel:{phone}",
            template=Template.CODE,
            text_zh=f"您的登录验证码为{code}，10分钟内有效。请勿告诉他人。",
            text_en=f"Your code to sign in is {code}. It is valid for ten minutes; tell it to nobody.",
            link="",
            urgent=False,
            district=load_district(uow.connection).name_zh,
        )
    return Delivery(delivery_id=request_id, content=content, lifetime=LIFETIME)


def refresh_account(person: Person, uow: UnitOfWork) -> AccountView:
    """Create or update a resident's account, in the community where they live or own property."""
    revision = sessions.get_revision(uow.connection)
    known = uow.store(AccountStore).get(person.person_id)
    (standing,) = sessions.list_eligibilities(uow.connection, [person.person_id], on=to_local_day(uow.now))
    account = build_account(person, standing)
    check_account(account, load_posting(account, uow))
    if define_account(account, uow) and known is not None:
        uow.store(sessions.ChangedAccounts).append(account.account_id)
    last_sign_out = sessions.get_last_sign_out(uow.connection, person.person_id)
    since = find_unconfirmed(uow.connection, [person.person_id]).get(person.person_id)
    return msgspec.structs.replace(
        account.to_view(""),
        revision=revision,
        last_sign_out=last_sign_out,
        phone_unconfirmed_since=since,
        shares_number=reads_people.shares_number(uow.connection, person, on=to_local_day(uow.now)),
    )


def _hash_code(request_id: UUID, code: str) -> bytes:
    return get_person_settings().vault.index(code, column=f"login_code {request_id}")


QUERIES = (
    answer_anyone(GetCodeDelivery, get_code_delivery),
    answer_in_context(RequestCode, request_code),
    answer_in_context(SignInByCode, sign_in),
    answer_in_context(ListPhoneHolders, list_phone_holders),
)

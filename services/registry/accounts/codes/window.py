"""Window codes 窗口登录码: a clerk hands one to a resident who cannot get a code by phone.

Nothing else is typed with it, so it is long enough not to be guessed. The clerk knows it too, which is why
the gateway limits its session. Entered in a session that began by a shared phone, it opens private matters:
relatives have no such code, and the clerk has no such session.
"""

import hmac
import secrets
from datetime import timedelta
from uuid import UUID

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.queries import answer_in_context
from contracts.procedures import CENTRE
from contracts.registry.queries.sessions import HandOutWindowCode, SignInByWindowCode
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.sessions import WindowCode
from services.registry import metrics
from services.registry.accounts.codes import repository
from services.registry.accounts.codes.errors import WrongCode
from services.registry.accounts.codes.queries import refresh_account
from services.registry.accounts.sessions import repository as sessions
from services.registry.residents.people import reads
from services.registry.residents.people.authority import may_view
from services.registry.residents.people.errors import UnknownPerson
from services.registry.residents.people.repository import PersonStore, log_reveal
from services.registry.residents.people.settings import get_person_settings

DIGITS, VALID_MINUTES = 12, 30
# The reason in the log of disclosures, which the person can read in their own data.
WINDOW_CODE, _REASON = "window_code", "在窗口发放 handed out at the window"


def issue_code(database: Database, context: Context, query: HandOutWindowCode) -> WindowCode:
    """Create a window code for a person, and invalidate their earlier one.

    Raises: Forbidden, UnknownPerson.
    """
    principal, person_id = context.require_principal(), query.person_id
    code = f"{secrets.randbelow(10**DIGITS):0{DIGITS}d}"
    index = _hash(str(person_id))
    with database.writing(context) as uow:
        community = reads.find_person_community(uow.connection, person_id)
        if not (may_view(principal, community) and _may_sign_in(person_id, uow)):
            raise UnknownPerson
        repository.lock(uow.connection, index)
        repository.mark_all_used(uow.connection, index)
        bound = _hash_with_last_sign_out(code, person_id, uow)
        repository.add(
            uow.connection, _derive_request_id(code), phone_index=index, person_id=person_id, code_hash=bound
        )
        log_reveal(
            uow.connection,
            person_id=person_id,
            revealed_to=principal.subject,
            fields=[WINDOW_CODE],
            reason=_REASON,
            # A visit to the centre would suggest that she has a private matter.
            confidential=principal.has(*CENTRE),
        )
    return WindowCode(code=code, valid_minutes=VALID_MINUTES)


def sign_in(database: Database, context: Context, query: SignInByWindowCode) -> AccountView:
    """Consume a window code and return the resident's account. Raises: WrongCode."""
    with metrics.count_sign_in(), database.writing(context) as uow:
        taken = repository.consume_window_code(
            uow.connection, _derive_request_id(query.code), lifetime=timedelta(minutes=VALID_MINUTES)
        )
        if taken is None or (context.principal is not None and context.principal.account != taken[0]):
            raise WrongCode
        person_id, bound = taken
        person = uow.store(PersonStore).get(person_id)
        is_valid = hmac.compare_digest(bound, _hash_with_last_sign_out(query.code, person_id, uow))
        if person is None or not is_valid or not _may_sign_in(person_id, uow):
            raise WrongCode
        return refresh_account(person, uow)


def _may_sign_in(person_id: UUID, uow: UnitOfWork) -> bool:
    found = sessions.list_eligibilities(uow.connection, [person_id], on=to_local_day(uow.now))
    return any(each.may_sign_in for each in found)


def _hash_with_last_sign_out(code: str, person_id: UUID, uow: UnitOfWork) -> bytes:
    """Hash a window code together with the person's last sign-out.

    A later sign-out changes the hash, and so makes the code invalid.
    """
    return _hash(f"{code} {sessions.get_last_sign_out(uow.connection, person_id)}")


def _derive_request_id(code: str) -> UUID:
    return UUID(bytes=_hash(code)[:16])


def _hash(text: str) -> bytes:
    return get_person_settings().vault.index(text, column=WINDOW_CODE)


QUERIES = (answer_in_context(HandOutWindowCode, issue_code), answer_in_context(SignInByWindowCode, sign_in))

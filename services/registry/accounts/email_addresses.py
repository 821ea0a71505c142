"""The e-mail address at which a member of staff gets messages, as an operator reads and sets it."""

from uuid import UUID

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.mail import is_address
from chassis.processing.queries import answer_in_context
from chassis.refusal import Invalid, NotFound
from contracts.registry.queries.accounts import GetAccountEmail, SetAccountEmail
from contracts.registry.views.accounts import AccountAction, AccountEmail
from services.registry.accounts import staff_reads
from services.registry.accounts.history import record
from services.registry.accounts.repository import AccountStore
from services.registry.accounts.staff import require_open, require_operator
from services.registry.messaging.delivery import contact_repository
from services.registry.messaging.delivery.contact_repository import Contact
from services.registry.messaging.delivery.message import Channel
from services.registry.messaging.delivery.settings import is_configured


def get_account_email(database: Database, context: Context, query: GetAccountEmail) -> AccountEmail:
    """Return the e-mail address of a staff account. Raises: Forbidden, NotFound."""
    require_operator(context.require_principal())
    with database.reading() as connection:
        return _load_email(connection, query.account_id)


def set_account_email(database: Database, context: Context, query: SetAccountEmail) -> AccountEmail:
    """Set or remove the e-mail address of a staff account.

    Raises: Forbidden, Invalid, NotFound, AccountClosed.
    """
    require_operator(context.require_principal())
    account_id, email = query.account_id, query.email
    if email is not None and not is_address(email):
        raise Invalid("no e-mail address", field="email")
    with database.writing(context) as uow:
        known = uow.store(AccountStore).get(account_id)
        if known is None:
            raise NotFound
        before = _load_email(uow.connection, account_id)
        require_open(known.value)
        if email is None:
            contact_repository.delete(uow.connection, account_id, Channel.EMAIL)
        else:
            contact_repository.save(uow.connection, Contact(account_id, Channel.EMAIL, email))
        if email != before.email:
            record(uow, account_id, AccountAction.CHANGED)
    return AccountEmail(email=email, has_mail_server=before.has_mail_server)


def _load_email(connection: Connection, account_id: UUID) -> AccountEmail:
    if staff_reads.find_member(connection, account_id) is None:
        raise NotFound
    contacts = contact_repository.iter_contacts(connection, [account_id])
    addresses = {each.channel: each.address for each in contacts}
    return AccountEmail(email=addresses.get(Channel.EMAIL), has_mail_server=is_configured(Channel.EMAIL))


QUERIES = (
    answer_in_context(GetAccountEmail, get_account_email),
    answer_in_context(SetAccountEmail, set_account_email),
)

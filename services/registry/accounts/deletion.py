"""What happens to the account of a person who is deleted."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from services.registry.accounts.handlers import define_account
from services.registry.accounts.repository import AccountStore
from services.registry.accounts.sessions.repository import ChangedAccounts
from services.registry.deleted_persons import NOBODY

# Members of election committees are the only residents who have a password.
DELETE_MEMBER_LOGINS = """
WITH gone AS (DELETE FROM credential WHERE account_id = ANY(:ids) AND of_member RETURNING account_id),
factors AS (DELETE FROM second_factor WHERE account_id IN (SELECT account_id FROM gone)),
codes AS (DELETE FROM recovery_code WHERE account_id IN (SELECT account_id FROM gone))
DELETE FROM invitation WHERE account_id IN (SELECT account_id FROM gone)
"""


def close_account(person_id: UUID, uow: UnitOfWork) -> None:
    """Close the person's account, if they have one, and remove its name and roles."""
    known = uow.store(AccountStore).get(person_id)
    if known is not None:
        closed = replace(known.value, display_name=NOBODY, roles=(), community=None, closed_at=uow.now)
        define_account(closed, uow)
        uow.store(ChangedAccounts).append(person_id)

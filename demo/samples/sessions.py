"""Opens sessions of demo accounts in the gateway's database, which takes the cell's own secrets."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import timedelta
from uuid import UUID

from sqlalchemy import Connection

from chassis.data.engine import Database
from demo.pictures import LARGE
from demo.users import Users
from gateway.answers import Account
from gateway.auth.repository import SqlSessions
from gateway.auth.session_values import STAFF, Session
from gateway.auth.sessions import Sessions
from ops.cell import Cell
from ops.errors import OperatorError
from ops.servers.servers import Servers
from services.registry.accounts.repository import find_by_id
from services.registry.accounts.sessions.repository import get_last_sign_out
from services.registry.demo import MODES, derive_account_id

PATIENCE_S = 300.0
_LIFETIME = timedelta(hours=12)


@contextmanager
def open_demo_users(cell: Cell, picture_size: tuple[int, int] = LARGE) -> Iterator[Users]:
    """Yield users who need no password, and end their sessions afterwards. Raises: OperatorError."""
    if cell.mode not in MODES:
        raise OperatorError("Only demo and test cells take sample data.")
    databases = Servers(cell).databases
    opened: list[Session] = []
    with (
        closing(Database(databases.url("registry"), pool_size=1, timeout_s=PATIENCE_S)) as registry,
        closing(Database(databases.url("gateway"), pool_size=1, timeout_s=PATIENCE_S)) as gateway,
    ):
        sessions = Sessions(SqlSessions(gateway), lifetime=_LIFETIME)

        def open_session(login: str) -> str:
            with registry.reading() as connection:
                account = _load_account(connection, login)
                signed_out = get_last_sign_out(connection, UUID(account.account_id))
            token, session = sessions.open(account=account, kind=STAFF, last_sign_out=signed_out)
            opened.append(session)
            return token

        users = Users(
            *cell.gateway,
            departments={},
            retry_for_s=PATIENCE_S,
            open_session=open_session,
            picture_size=picture_size,
        )
        with closing(users):
            yield users
        for each in opened:
            sessions.revoke(each)


def _derive_account_id(login: str) -> UUID:
    """Return the id of a demo account. An account that the sample data has made is named by its id."""
    try:
        return UUID(login)
    except ValueError:
        return derive_account_id(login)


def _load_account(connection: Connection, login: str) -> Account:
    found = find_by_id(connection, _derive_account_id(login))
    if found is None:
        raise LookupError(f"the demo has no account {login}")
    account = found.account
    return Account(
        account_id=str(account.account_id),
        display_name=account.display_name,
        roles=account.roles,
        community=account.community,
        grid=account.grid,
        department=account.department,
    )

"""Grants, rotates and revokes departments' access to the broker, verifying each change."""

import time

import amqp

from chassis.bus.connection import BROKER_ERRORS, connect
from contracts.topology import name_department_user
from ops.cell import Cell
from ops.errors import OperatorError
from ops.servers.servers import Broker

_CLOSED_S, _PAUSE_S = 15.0, 0.3
_REFUSALS = (amqp.AccessRefused, amqp.NotAllowed)


class BrokerAccess:
    """The broker users of the departments of one cell."""

    def __init__(self, cell: Cell, broker: Broker) -> None:
        self._cell = cell
        self._broker = broker

    def grant(self, code: str) -> None:
        """Create a department's queue, and its broker user with all permissions.

        If the topic permissions turn out to be missing, the user is deleted again, because it could publish
        in the name of other departments. Nobody knows the user's password before this method returns.

        Raises: OperatorError.
        """
        user = name_department_user(code)
        self._broker.import_definitions()
        try:
            self._broker.check_departments()
        except OperatorError:
            self._broker.delete_user(user)
            raise
        if not accepts_login(self._broker.url(user)):
            raise OperatorError(f"The broker refuses the new user {user}. Try again.")

    def rotate(self, code: str) -> None:
        """Change the password of a department's user and close its connections. Raises: OperatorError."""
        user = name_department_user(code)
        old = self._broker.url(user)
        self._cell.secrets.delete(get_secret_name(user))
        self._broker.import_definitions()
        self._close(user)
        if accepts_login(old) or not accepts_login(self._broker.url(user)):
            raise OperatorError(f"The broker has not changed the password of {user}. Try again.")

    def revoke(self, code: str) -> None:
        """Delete a department's user and close its connections. Raises: OperatorError."""
        user = name_department_user(code)
        old = self._broker.url(user)
        self._broker.import_definitions()
        self._broker.delete_user(user)
        self._close(user)
        if accepts_login(old):
            raise OperatorError(f"The broker still accepts {user}. Try again.")
        self._cell.secrets.delete(get_secret_name(user))

    def _close(self, user: str) -> None:
        """Close a user's connections, by force where the client does not respond. Raises: OperatorError."""
        deadline = time.monotonic() + _CLOSED_S
        for _ in ("politely", "by force"):
            self._broker.close_connections(user)
            time.sleep(_PAUSE_S)
        while self._broker.has_connections(user):
            if time.monotonic() > deadline:
                raise OperatorError(f"{user} is still connected to the broker. Try again.")
            self._broker.close_connections(user)
            time.sleep(_PAUSE_S)


def accepts_login(url: str) -> bool:
    """Return whether the broker accepts this user. Raises: OperatorError where it does not respond."""
    try:
        connection = connect(url)
    except _REFUSALS:
        return False
    except BROKER_ERRORS as error:
        raise OperatorError(f"The broker does not respond: {error or type(error).__name__}.") from error
    connection.close()
    return True


def get_secret_name(user: str) -> str:
    """Return the name of the cell's secret that is a broker user's password."""
    return f"broker:{user}"

"""A broker that is not managed by the cell, configured through its management API."""

import os
from collections.abc import Callable, Mapping, Sequence
from urllib.parse import quote, unquote, urlsplit

import requests

from contracts import topology
from ops import definitions
from ops.cell import Cell
from ops.errors import OperatorError
from ops.servers.broker_version import check_version

_TIMEOUT_S = 30


class ExternalBroker:
    """The broker that `AMQP_URI` names, whose user has to be an administrator.

    Users and permissions cannot be changed over AMQP, so the management plugin is needed: on the same host at
    port 15672, or 15671 with TLS, unless `RABBITMQ_API` names another address. A broker can serve one cell
    only, since users do not belong to a virtual host.
    """

    def __init__(self, cell: Cell, departments: tuple[str, ...], uri: str) -> None:
        parts = urlsplit(uri)
        self._uri = uri
        self._cell = cell
        self._departments = departments
        self._scheme = parts.scheme
        self._host = parts.netloc.rpartition("@")[2]
        self._login = (unquote(parts.username or "guest"), unquote(parts.password or "guest"))
        scheme, port = ("https", 15671) if self._scheme == "amqps" else ("http", 15672)
        self._api = os.environ.get("RABBITMQ_API", f"{scheme}://{parts.hostname}:{port}").rstrip("/")

    def url(self, user: str) -> str:
        """Return the URL of a broker user of the cell."""
        return f"{self._scheme}://{user}:{self._password(user)}@{self._host}/{self._cell.name}"

    def wait(self, check: Callable[[], None]) -> None:
        """Send the cell's definitions. Raises: OperatorError."""
        check()
        check_version(self._ask("GET", "/api/overview").json()["rabbitmq_version"])
        self.import_definitions()

    def import_definitions(self) -> None:
        """Send the cell's current definitions. Raises: OperatorError."""
        content = definitions.of_cell(self._cell, self._departments)
        if len(self._ask("GET", "/api/nodes").json()) > 1:
            content = definitions.replicated(content)
        self._ask("POST", "/api/definitions", content)
        definitions.replace_shared(content, administrator=self._uri)

    def delete_user(self, user: str) -> None:
        """Delete a broker user if it exists."""
        self._ask("DELETE", f"/api/users/{_quoted(user)}", or_absent=True)

    def close_connections(self, user: str) -> None:
        """Try to close the connections of a user."""
        self._ask("DELETE", f"/api/connections/username/{_quoted(user)}", or_absent=True)

    def has_connections(self, user: str) -> bool:
        """Return whether a user has connections; new ones appear with a delay of some seconds."""
        return user in {row.get("user") for row in self._ask("GET", "/api/connections").json()}

    def check_departments(self) -> None:
        """Raises: OperatorError if a department's user lacks its topic permissions or its limits."""
        rights = self._ask("GET", f"/api/vhosts/{_quoted(self._cell.name)}/topic-permissions").json()
        limits = {row["user"]: row["value"] for row in self._ask("GET", "/api/user-limits").json()}
        check_permissions(self._departments, rights, limits)

    def _password(self, user: str) -> str:
        return self._cell.secret(f"broker:{user}")

    def _ask(
        self, method: str, path: str, content: definitions.Entry | None = None, *, or_absent: bool = False
    ) -> requests.Response:
        try:
            answer = requests.request(
                method, self._api + path, json=content, auth=self._login, timeout=_TIMEOUT_S
            )
            if not (or_absent and answer.status_code == requests.codes.not_found):
                answer.raise_for_status()
        except requests.RequestException as error:
            raise OperatorError(
                f"The management API of the broker in AMQP_URI has failed ({type(error).__name__} at "
                f"{self._api}). Enable the plugins rabbitmq_management and "
                "rabbitmq_consistent_hash_exchange, use an administrator's login, or set RABBITMQ_API."
            ) from error
        return answer


def _quoted(name: str) -> str:
    return quote(name, safe="")


def check_permissions(
    departments: tuple[str, ...], rights: Sequence[Mapping[str, str]], limits: Mapping[str, Mapping[str, int]]
) -> None:
    """Check that no department can publish for another one, or use up the broker.

    `rights` are the broker's topic permissions, `limits` those of its users by name. Raises: OperatorError.
    """
    known = {(row["user"], row["exchange"], row["write"]) for row in rights}
    wanted = list(map(topology.department_user_rights, departments))
    mute = {user.name for user in wanted if {(user.name, *topic) for topic in user.topics} - known}
    if mute:
        raise OperatorError(
            f"The broker lacks topic permissions for {_all(mute)}. Run ./qiaotou up again before "
            "departments connect."
        )
    boundless = {user.name for user in wanted if user.limits.items() - limits.get(user.name, {}).items()}
    if boundless:
        raise OperatorError(
            f"The broker lacks limits for {_all(boundless)}. Run ./qiaotou up again before departments "
            "connect."
        )


def _all(names: set[str]) -> str:
    return ", ".join(sorted(names))

"""A broker that is not managed by the cell, configured through its management API."""

import hashlib
import os
from collections.abc import Callable, Mapping, Sequence
from urllib.parse import SplitResult, quote, unquote, urlsplit

import requests

from chassis.bus.nodes import split_node_urls
from contracts import topology
from ops import definitions
from ops.cell import Cell
from ops.errors import OperatorError
from ops.servers.broker_version import check_version, imports_topic_permissions

# For connecting, and for the response.
_TIMEOUTS_S = (10, 30)
# The global parameter that says which cell a broker serves.
_OWNER = "qiaotou_cell"


class ExternalBroker:
    """The broker that `AMQP_URI` names, whose user has to be an administrator.

    Users and permissions cannot be changed over AMQP, so the management plugin is needed: on each node's host
    at port 15672, or 15671 with TLS, unless `RABBITMQ_API` names other addresses. A broker can serve one cell
    only, since users do not belong to a virtual host.
    """

    def __init__(self, cell: Cell, departments: tuple[str, ...], uri: str) -> None:
        self._uri = uri
        self._cell = cell
        self._departments = departments
        self._nodes = [urlsplit(url) for url in split_node_urls(uri)]
        first = self._nodes[0]
        self._login = (unquote(first.username or "guest"), unquote(first.password or "guest"))
        apis = os.environ.get("RABBITMQ_API") or ";".join(map(_build_default_api_url, self._nodes))
        self._apis = [api.strip().rstrip("/") for api in apis.split(";") if api.strip()]

    def url(self, user: str) -> str:
        """Return the URL of a broker user of the cell; with several nodes, one for each."""
        login = f"{user}:{self._get_password(user)}"
        vhost = self._cell.name
        return ";".join(
            f"{node.scheme}://{login}@{node.netloc.rpartition('@')[2]}/{vhost}" for node in self._nodes
        )

    def wait(self, check: Callable[[], None]) -> None:
        """Prepare the broker by importing the cell's definitions. Raises: OperatorError."""
        check()
        check_version(self._fetch_version())
        self._claim()
        self.import_definitions()

    def import_definitions(self) -> None:
        """Send the cell's current definitions. Raises: OperatorError."""
        content = definitions.build_for_cell(self._cell, self._departments)
        if len(self._request("GET", "/api/nodes").json()) > 1:
            content = definitions.replicate_queues(content)
        is_whole = imports_topic_permissions(self._fetch_version())
        importable = content if is_whole else definitions.remove_topic_permissions(content)
        self._request("POST", "/api/definitions", importable)
        if not is_whole:
            self._admit_restricted_users(content)
        definitions.replace_shared(importable, administrator=self._uri)

    def delete_user(self, user: str) -> None:
        """Delete a broker user if it exists."""
        self._request("DELETE", f"/api/users/{_quote(user)}", or_absent=True)

    def close_connections(self, user: str) -> None:
        """Try to close the connections of a user."""
        self._request("DELETE", f"/api/connections/username/{_quote(user)}", or_absent=True)

    def has_connections(self, user: str) -> bool:
        """Return whether a user has connections; new ones appear with a delay of some seconds."""
        return user in {row.get("user") for row in self._request("GET", "/api/connections").json()}

    def check_departments(self) -> None:
        """Check the topic permissions and limits of each department user. Raises: OperatorError."""
        rights = self._request("GET", f"/api/vhosts/{_quote(self._cell.name)}/topic-permissions").json()
        limits = {row["user"]: row["value"] for row in self._request("GET", "/api/user-limits").json()}
        check_permissions(self._departments, rights, limits)

    def _claim(self) -> None:
        """Mark the broker as this cell's, unless another has done so. Raises: OperatorError."""
        # Names repeat among cells. The password is the same for every host and after a restore.
        own = hashlib.sha256(self._get_password("operator").encode()).hexdigest()[:16]
        parameters = self._request("GET", "/api/global-parameters").json()
        if any(each["name"] == _OWNER and each["value"] != own for each in parameters):
            raise OperatorError(
                "The broker in AMQP_URI serves another cell, whose passwords this one would replace. Name "
                "another broker. If that cell is gone for good, delete its virtual host, and run on the "
                f"broker: rabbitmqctl clear_global_parameter {_OWNER}"
            )
        self._request("PUT", f"/api/global-parameters/{_OWNER}", {"name": _OWNER, "value": own})

    def _fetch_version(self) -> str:
        return str(self._request("GET", "/api/overview").json()["rabbitmq_version"])

    def _admit_restricted_users(self, content: definitions.Entry) -> None:
        """Set and check the topic permissions, and only then let their users in. Raises: OperatorError."""
        for row in definitions.list_permissions(content, "topic_permissions"):
            path = f"/api/topic-permissions/{_quote(row['vhost'])}/{_quote(row['user'])}"
            self._request("PUT", path, {name: row[name] for name in ("exchange", "write", "read")})
        self.check_departments()
        self._request("POST", "/api/definitions", {"permissions": content["permissions"]})

    def _get_password(self, user: str) -> str:
        return self._cell.secrets.ensure(f"broker:{user}")

    def _request(
        self, method: str, path: str, content: definitions.Entry | None = None, *, or_absent: bool = False
    ) -> requests.Response:
        """Call the management API; `or_absent` also accepts status 404. Raises: OperatorError."""
        try:
            answer = self._send(method, path, content)
            if not (or_absent and answer.status_code == requests.codes.not_found):
                answer.raise_for_status()
        except requests.RequestException as error:
            raise OperatorError(
                f"The management API of the broker in AMQP_URI has failed ({type(error).__name__} at "
                f"{self._apis[0]}). Enable the plugins rabbitmq_management and "
                "rabbitmq_consistent_hash_exchange, use an administrator's login, or set RABBITMQ_API."
            ) from error
        return answer

    def _send(self, method: str, path: str, content: definitions.Entry | None) -> requests.Response:
        """Send a request to the first node that responds, which later requests try first."""
        for _ in self._apis[1:]:
            try:
                return self._send_to_first(method, path, content)
            except requests.ConnectionError, requests.Timeout:
                self._apis.append(self._apis.pop(0))
        return self._send_to_first(method, path, content)

    def _send_to_first(self, method: str, path: str, content: definitions.Entry | None) -> requests.Response:
        """Send a request to the first node in the list."""
        url = self._apis[0] + path
        return requests.request(method, url, json=content, auth=self._login, timeout=_TIMEOUTS_S)


def _build_default_api_url(node: SplitResult) -> str:
    scheme, port = ("https", 15671) if node.scheme == "amqps" else ("http", 15672)
    return f"{scheme}://{node.hostname}:{port}"


def _quote(name: str) -> str:
    return quote(name, safe="")


def check_permissions(
    departments: tuple[str, ...], rights: Sequence[Mapping[str, str]], limits: Mapping[str, Mapping[str, int]]
) -> None:
    """Check that no department can publish as another department, or exhaust the broker's resources.

    `rights` are the broker's topic permissions. `limits` maps each user name to that user's limits. Raises:
    OperatorError.
    """
    known = {(row["user"], row["exchange"], row["write"]) for row in rights}
    wanted = list(map(topology.build_department_rights, departments))
    mute = {user.name for user in wanted if {(user.name, *topic) for topic in user.topics} - known}
    if mute:
        raise OperatorError(
            f"The broker lacks topic permissions for {_join_sorted(mute)}. Run ./qiaotou up again before "
            "departments connect."
        )
    boundless = {user.name for user in wanted if user.limits.items() - limits.get(user.name, {}).items()}
    if boundless:
        raise OperatorError(
            f"The broker lacks limits for {_join_sorted(boundless)}. Run ./qiaotou up again before "
            "departments connect."
        )


def _join_sorted(names: set[str]) -> str:
    return ", ".join(sorted(names))

"""Generates the broker's definitions from contracts/topology.py: `python -m ops.definitions [--check]`."""

import base64
import csv
import hashlib
import json
import os
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Literal, cast
from urllib.parse import unquote, urlsplit

import msgspec

from chassis.bus.nodes import split_node_urls
from contracts import topology
from ops.cell import REPOSITORY, Cell

VHOST = "qiaotou"
COMMITTED = REPOSITORY / "deploy" / "rabbitmq" / "definitions.json"
_DEPARTMENTS = REPOSITORY / "services" / "registry" / "data" / "departments.csv"

_HASHING = "rabbit_password_hashing_sha256"

Entry = dict[str, object]


def read_department_codes(path: Path = _DEPARTMENTS) -> tuple[str, ...]:
    """Return the code of every department in the reference data."""
    if not path.exists():
        return ("COM", "CGJ", "ZJJ", "GAF", "SFJ")
    with path.open(encoding="utf-8", newline="") as file:
        return tuple(row["code"] for row in csv.DictReader(file))


def list_users(departments: tuple[str, ...]) -> list[topology.User]:
    """Return every broker user of a cell."""
    return [*topology.list_process_users(), *map(topology.build_department_rights, departments)]


def build_document(
    departments: tuple[str, ...],
    *,
    vhost: str = VHOST,
    passwords: Mapping[str, str] | None = None,
    hosts: tuple[int, ...] = topology.ONE_HOST,
) -> Entry:
    """Return the definitions; without `passwords` no user can log in."""
    everyone = list_users(departments)
    return {
        "vhosts": [{"name": vhost}],
        "users": [_build_user_entry(user, passwords) for user in everyone],
        "permissions": [_build_permission_entry(user, vhost) for user in everyone],
        "topic_permissions": [
            row for user in everyone for row in _build_topic_permission_entries(user, vhost)
        ],
        "exchanges": [_build_exchange_entry(each, vhost) for each in topology.list_exchanges()],
        "queues": [_build_queue_entry(each, vhost) for each in topology.list_queues(departments, hosts)],
        "bindings": [
            _build_binding_entry(each, vhost) for each in topology.list_bindings(departments, hosts)
        ],
        "policies": [_build_policy_entry(each, vhost) for each in topology.list_policies()],
        "parameters": [],
        "global_parameters": [],
    }


def build_for_cell(cell: Cell, departments: tuple[str, ...]) -> Entry:
    """Return the definitions of a cell with its password hashes."""
    passwords = {user.name: cell.secrets.ensure(f"broker:{user.name}") for user in list_users(departments)}
    hosts = tuple(each.number for each in cell.hosts) or topology.ONE_HOST
    return build_document(departments, vhost=cell.name, passwords=passwords, hosts=hosts)


def replicate_queues(content: Entry) -> Entry:
    """Return the definitions with every queue replicated across the nodes of a cluster.

    RPC requests need no replicas, but an unreplicated queue is unavailable while its node is down.
    """
    queues = [
        queue | {"arguments": {"x-queue-type": "quorum", **cast("Entry", queue["arguments"])}}
        for queue in cast("list[Entry]", content["queues"])
    ]
    return content | {"queues": queues}


def remove_topic_permissions(content: Entry) -> Entry:
    """Return the definitions for a broker that cannot import topic permissions.

    A user without topic permissions could publish anything. So the users who need topic permissions get no
    access to the virtual host in these definitions.
    """
    restricted = {row["user"] for row in list_permissions(content, "topic_permissions")}
    permissions = [row for row in list_permissions(content, "permissions") if row["user"] not in restricted]
    return content | {"topic_permissions": [], "permissions": permissions}


def list_permissions(
    content: Entry, section: Literal["permissions", "topic_permissions"]
) -> list[dict[str, str]]:
    """Return the permissions of one kind."""
    return cast("list[dict[str, str]]", content[section])


def get_shared_path() -> Path:
    """Return the file that the broker of docker-compose.yml reads at its start."""
    return Path(os.environ.get("QIAOTOU_DEFINITIONS", "/definitions/definitions.json"))


def replace_shared(content: Entry, *, administrator: str) -> None:
    """Update the docker-compose definitions file if it exists, so that a restart keeps the change."""
    if get_shared_path().exists():
        write_shared(content, administrator=administrator)


def write_shared(content: Entry, *, administrator: str) -> None:
    """Write the docker-compose definitions file, with the broker's only administrator from a URL."""
    parts = urlsplit(split_node_urls(administrator)[0])
    user = build_administrator_entry(unquote(parts.username or ""), unquote(parts.password or ""))
    users = [*cast("list[Entry]", content["users"]), user]
    get_shared_path().write_text(to_text(content | {"users": users}), encoding="utf-8")


def build_administrator_entry(name: str, password: str) -> Entry:
    """Return the definition of a broker's administrator."""
    return {
        "name": name,
        "tags": ["administrator"],
        "password_hash": hash_password(password),
        "hashing_algorithm": _HASHING,
    }


def to_text(content: Entry) -> str:
    """Return the definitions as the content of a file."""
    return json.dumps(content, indent=1, ensure_ascii=False) + "\n"


def hash_password(password: str) -> str:
    """Return RabbitMQ's salted SHA-256 of a random password.

    The salt is derived from the password, so that the definitions file changes only when a password does.
    That is safe because the passwords are random and unique.
    """
    salt = hashlib.sha256(b"salt:" + password.encode()).digest()[:4]
    return base64.b64encode(salt + hashlib.sha256(salt + password.encode()).digest()).decode()


def _build_user_entry(user: topology.User, passwords: Mapping[str, str] | None) -> Entry:
    row: Entry = {"name": user.name, "tags": ["monitoring"] if user.name == "operator" else []}
    if user.limits:
        row["limits"] = user.limits
    if passwords is not None:
        row["password_hash"] = hash_password(passwords[user.name])
        row["hashing_algorithm"] = _HASHING
    return row


def _build_permission_entry(user: topology.User, vhost: str) -> Entry:
    return {
        "user": user.name,
        "vhost": vhost,
        "configure": user.configure,
        "write": user.write,
        "read": user.read,
    }


def _build_topic_permission_entries(user: topology.User, vhost: str) -> list[Entry]:
    return [
        {"user": user.name, "vhost": vhost, "exchange": exchange, "write": pattern, "read": ".*"}
        for exchange, pattern in user.topics
    ]


def _build_exchange_entry(exchange: topology.Exchange, vhost: str) -> Entry:
    defaults: Entry = {"vhost": vhost, "durable": True, "auto_delete": False, "internal": False}
    return defaults | dict(msgspec.to_builtins(exchange))


def _build_queue_entry(queue: topology.Queue, vhost: str) -> Entry:
    defaults: Entry = {"vhost": vhost, "durable": True, "auto_delete": False}
    return defaults | dict(msgspec.to_builtins(queue))


def _build_policy_entry(policy: topology.Policy, vhost: str) -> Entry:
    defaults: Entry = {"vhost": vhost, "apply-to": "queues", "priority": 0}
    return defaults | dict(msgspec.to_builtins(policy))


def _build_binding_entry(binding: topology.Binding, vhost: str) -> Entry:
    return {
        "source": binding.source,
        "vhost": vhost,
        "destination": binding.destination,
        "destination_type": "exchange" if binding.to_exchange else "queue",
        "routing_key": binding.routing_key,
        "arguments": {},
    }


def main(arguments: list[str]) -> int:
    """Write the committed file, or check with `--check` that it is current."""
    current = to_text(build_document(read_department_codes()))
    if "--check" not in arguments:
        COMMITTED.parent.mkdir(parents=True, exist_ok=True)
        COMMITTED.write_text(current, encoding="utf-8")
        return 0
    if COMMITTED.exists() and COMMITTED.read_text(encoding="utf-8") == current:
        return 0
    print(f"{COMMITTED.relative_to(REPOSITORY)} is stale: run python -m ops.definitions", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

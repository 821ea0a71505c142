"""The exchanges, queues, bindings and broker users of a cell."""

from itertools import chain

import msgspec

from contracts.naming import DEPARTMENTS_EXCHANGE as DEPARTMENTS
from contracts.naming import EVENTS_EXCHANGE as EVENTS
from contracts.naming import (
    PARTITIONS,
    RPC_REPLY_EXCHANGES,
    name_command_queue,
    name_department_queue,
    name_inbox_exchange,
    name_inbox_queue,
    name_live_queue,
    name_query_queue,
    name_reply_queue,
)
from contracts.naming import RPC_EXCHANGE as RPC
from contracts.streams import STREAMS

REPLIES = "qiaotou.replies"
DEAD_DEPARTMENTS = "qiaotou.departments.dead"

DEPARTMENT_DELIVERY_LIMIT = 20
# Without a limit, RabbitMQ 4 drops a message after 20 deliveries. Version 3 knows no number for "never".
UNLIMITED_DELIVERIES = 1_000_000_000

# Limits for each department, so that none can use up the broker. A kit needs one connection with one channel;
# after a broken link it has two until the broker notices.
DEPARTMENT_CONNECTIONS, DEPARTMENT_CHANNELS = 16, 64
# The messages of a department that dispatch has not consumed yet; the broker refuses more.
REPLIES_HELD, REPLIES_HELD_BYTES = 20_000, 64 * 2**20
# A limit for every user.
CHANNELS_PER_CONNECTION = 64

# What open pages are told of. Nobody waits long for a change: what is older is read from the API.
LIVE_STREAMS = (
    "intake.case.#",
    "intake.record.#",
    "dispatch.work_order.#",
    "governance.decision.#",
    "notify.messages.#",
    "registry.account.#",
)
LIVE_HELD, LIVE_HELD_MS = 10_000, 30_000
# The host numbers of a cell on one machine.
ONE_HOST = (1,)

# Services that answer RPC. Each has a queue for commands, which are batched, and one for queries.
RPC_SERVICES = ("registry", "intake", "dispatch", "governance", "notify")
# The names that the broker makes up for queues. Nobody can choose one, or give it to an exchange.
_UNNAMED = r"amq\.gen-.+"


def name_department_user(code: str) -> str:
    """Return the broker user of a department, which is also the `user_id` of its messages."""
    return f"department.{code}"


def find_department_of_user(user: str) -> str | None:
    """Return the code of the department that a broker user belongs to, None for other users."""
    prefix, _, code = user.partition(".")
    return code if prefix == "department" and code else None


class Exchange(msgspec.Struct, frozen=True):
    """A durable exchange."""

    name: str
    type: str
    arguments: dict[str, str | int] = {}


class Queue(msgspec.Struct, frozen=True):
    """A durable queue."""

    name: str
    arguments: dict[str, str | int] = {}


class Binding(msgspec.Struct, frozen=True):
    """A binding from an exchange to a queue, or to another exchange."""

    source: str
    destination: str
    routing_key: str
    to_exchange: bool = False


class Policy(msgspec.Struct, frozen=True):
    """Arguments for the queues whose names match `pattern`, also for those that exist already."""

    name: str
    pattern: str
    definition: dict[str, int]


class User(msgspec.Struct, frozen=True):
    """The permissions of a broker user, as regular expressions; `topics` are pairs (exchange, write pattern).

    `limits` are the user limits of RabbitMQ.
    """

    name: str
    configure: str
    write: str
    read: str
    topics: tuple[tuple[str, str], ...] = ()
    limits: dict[str, int] = {}


def list_exchanges() -> list[Exchange]:
    """Return every exchange of a cell."""
    hashed = {"hash-header": "ordering-key"}
    return [
        Exchange(EVENTS, "topic"),
        Exchange(DEPARTMENTS, "topic"),
        Exchange(REPLIES, "topic"),
        Exchange(DEAD_DEPARTMENTS, "topic"),
        Exchange(RPC, "topic"),
        *(Exchange(name, "direct") for name in RPC_REPLY_EXCHANGES),
        *(Exchange(name_inbox_exchange(service), "x-consistent-hash", dict(hashed)) for service in STREAMS),
    ]


def _build_quorum_arguments(**arguments: str | int) -> dict[str, str | int]:
    return {"x-queue-type": "quorum", **{k.replace("_", "-"): v for k, v in arguments.items()}}


def list_department_queues(code: str) -> list[Queue]:
    """Return a department's queue and its dead-letter queue."""
    limits = _build_quorum_arguments(
        x_delivery_limit=DEPARTMENT_DELIVERY_LIMIT,
        x_dead_letter_exchange=DEAD_DEPARTMENTS,
        x_dead_letter_routing_key=code,
    )
    return [
        Queue(name_department_queue(code), limits),
        Queue(f"{name_department_queue(code)}.dead", _build_quorum_arguments()),
    ]


def list_department_bindings(code: str) -> list[Binding]:
    """Return the bindings of a department's queue and of its dead-letter queue."""
    return [
        Binding(DEPARTMENTS, name_department_queue(code), code),
        Binding(DEAD_DEPARTMENTS, f"{name_department_queue(code)}.dead", code),
    ]


def list_reply_queues(departments: tuple[str, ...]) -> list[Queue]:
    """Return one reply queue per department, so that a busy department cannot delay the others."""
    bounds = _build_quorum_arguments(
        x_max_length=REPLIES_HELD, x_max_length_bytes=REPLIES_HELD_BYTES, x_overflow="reject-publish"
    )
    return [Queue(name_reply_queue(code), bounds) for code in departments]


def list_queues(departments: tuple[str, ...], hosts: tuple[int, ...] = ONE_HOST) -> list[Queue]:
    """Return every queue of a cell."""
    inboxes = [
        Queue(name_inbox_queue(service, i), _build_quorum_arguments(x_single_active_consumer=True))
        for service in STREAMS
        for i in range(PARTITIONS)
    ]
    rpc = [
        Queue(name(service)) for service in RPC_SERVICES for name in (name_command_queue, name_query_queue)
    ]
    live = [
        Queue(
            name_live_queue(host),
            {"x-max-length": LIVE_HELD, "x-message-ttl": LIVE_HELD_MS, "x-overflow": "drop-head"},
        )
        for host in hosts
    ]
    return [
        *inboxes,
        *rpc,
        *live,
        *chain(*map(list_department_queues, departments)),
        *list_reply_queues(departments),
    ]


def list_bindings(departments: tuple[str, ...], hosts: tuple[int, ...] = ONE_HOST) -> list[Binding]:
    """Return every binding of a cell."""
    streams = [
        Binding(EVENTS, name_inbox_exchange(service), pattern, to_exchange=True)
        for service, patterns in STREAMS.items()
        for pattern in patterns
    ]
    partitions = [
        Binding(name_inbox_exchange(service), name_inbox_queue(service, i), "1")
        for service in STREAMS
        for i in range(PARTITIONS)
    ]
    rpc = [
        binding
        for service in RPC_SERVICES
        for binding in (
            Binding(RPC, name_command_queue(service), f"{service}.commands.*"),
            Binding(RPC, name_query_queue(service), f"{service}.*"),
        )
    ]
    replies = [Binding(REPLIES, name_reply_queue(code), code) for code in departments]
    live = [Binding(EVENTS, name_live_queue(host), pattern) for host in hosts for pattern in LIVE_STREAMS]
    return [*streams, *partitions, *rpc, *live, *replies, *chain(*map(list_department_bindings, departments))]


def list_policies() -> list[Policy]:
    """Return the policies of a cell.

    Only departments' queues have a delivery limit. The services' queues have none, because a service parks a
    message that it cannot handle in its database, and a message must survive any number of restarts.
    """
    unlimited = {"delivery-limit": UNLIMITED_DELIVERIES}
    return [Policy("unlimited-deliveries", r"^(?!department\.[^.]+$)", unlimited)]


def build_department_rights(code: str) -> User:
    """Return the permissions of a department: to read its queue, and to publish with its own routing key.

    Without the topic permissions a user could publish with any routing key.
    """
    queue = name_department_queue(code).replace(".", r"\.")
    return User(
        name_department_user(code),
        configure="^$",
        write=r"^qiaotou\.replies$",
        read=f"^{queue}$",
        topics=((REPLIES, f"^{code}$"), (EVENTS, "^$"), (DEPARTMENTS, "^$"), (RPC, "^$")),
        limits={"max-connections": DEPARTMENT_CONNECTIONS, "max-channels": DEPARTMENT_CHANNELS},
    )


def list_process_users() -> list[User]:
    """Return the users of the services, the relay, the gateway and the operator.

    Only the operator can declare exchanges and named queues, or write to the default exchange, which reaches
    every queue. A caller declares an unnamed queue for its replies, which is exclusive to its connection.
    """
    replies = {"dispatch": r"|dispatch\.replies\.[A-Z]+"}
    services = [
        User(
            service,
            configure="^$",
            write=r"^rpc-replies\.[a-z]+$",
            read=rf"^({service}\.inbox\.\d+|rpc-{service}(\.commands)?{replies.get(service, '')})$",
        )
        for service in RPC_SERVICES
    ]
    return [
        *services,
        User("relay", configure="^$", write=r"^qiaotou\.(events|departments)$", read="^$"),
        User(
            "gateway",
            configure=f"^{_UNNAMED}$",
            write=f"^(nameko-rpc|{_UNNAMED})$",
            read=rf"^(rpc-replies\.gateway|{_UNNAMED})$",
        ),
        # It asks intake one question, for open cockpits.
        User(
            "live",
            configure=f"^{_UNNAMED}$",
            write=f"^(nameko-rpc|{_UNNAMED})$",
            read=rf"^(live\.changes(\.\d+)?|rpc-replies\.live|{_UNNAMED})$",
            topics=((RPC, r"^intake\.overview$"),),
        ),
        User("operator", configure=".*", write=".*", read=".*"),
    ]

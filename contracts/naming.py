"""The names of queues, routing keys and exchanges, and the size of a message."""

from zlib import crc32

RPC_EXCHANGE = "nameko-rpc"
EVENTS_EXCHANGE = "qiaotou.events"
DEPARTMENTS_EXCHANGE = "qiaotou.departments"
PARTITIONS = 4
# The broker closes the channel of whoever sends more. The largest request is a file of 5 MiB in base64.
MAX_MESSAGE_BYTES = 8 * 2**20
# The ordering keys that the relay gives its messages, so that those of one partition can share a message. The
# broker's hash puts each into a partition of its own.
LANES = ("0", "6", "1", "4")
# The process that tells open pages of changes consumes this queue.
LIVE_QUEUE = "live.changes"


def name_live_queue(host_number: int) -> str:
    """Return the name of a host's queue of changes.

    Each host has its own queue, because it needs every change to update the pages that it serves.
    """
    return f"{LIVE_QUEUE}.{host_number}" if host_number > 1 else LIVE_QUEUE


def name_inbox_exchange(service: str) -> str:
    """Return the consistent-hash exchange that distributes events over the partitions of a service."""
    return f"qiaotou.{service}"


def name_inbox_queue(service: str, partition: int) -> str:
    """Return the queue of one partition."""
    return f"{service}.inbox.{partition}"


def list_partitions(process: int, processes: int) -> tuple[int, ...]:
    """Return the partitions that the process number `process` of `processes` consumes."""
    return tuple(i for i in range(PARTITIONS) if i % processes == process)


def name_command_queue(service: str) -> str:
    """Return the queue of a service's commands, which are consumed in batches."""
    return f"rpc-{service}.commands"


def is_queue_of(queue: str, process: int, processes: int) -> bool:
    """Return whether process number `process` of `processes` is the one that consumes a queue."""
    return crc32(queue.encode()) % processes == process


def name_query_queue(service: str) -> str:
    """Return the queue of a service's queries, following nameko's naming."""
    return f"rpc-{service}"


def name_command_key(service: str, method: str) -> str:
    """Return the routing key of a command."""
    return f"{service}.commands.{method}"


def name_query_key(service: str, method: str) -> str:
    """Return the routing key of a query, following nameko's naming."""
    return f"{service}.{method}"


def name_rpc_reply_exchange(caller: str) -> str:
    """Return the exchange through which services reply to a broker user's requests."""
    return f"rpc-replies.{caller}"


# One for each broker user that calls services, so that none can bind a queue to another's replies.
RPC_REPLY_EXCHANGES = tuple(map(name_rpc_reply_exchange, ("gateway", "live", "operator")))


def name_department_queue(code: str) -> str:
    """Return the queue of a department."""
    return f"department.{code}"


def name_reply_queue(code: str) -> str:
    """Return the queue of the messages from a department to dispatch."""
    return f"dispatch.replies.{code}"

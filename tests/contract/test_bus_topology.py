import re

import pytest

from contracts import department, naming, topology
from contracts.events import ALL
from contracts.streams import STREAMS

DEPARTMENTS = ("CGJ", "GDS", "CG")
SERVICES = tuple(STREAMS)


def _matches(pattern: str, key: str) -> bool:
    """Say whether a topic pattern matches: `*` is one word, a final `#` is any rest."""
    words = {"*": "[^.]+", "#": ".*"}
    return bool(
        re.fullmatch(r"\.".join(words.get(word, re.escape(word)) for word in pattern.split(".")), key)
    )


def _allowed(pattern: str, name: str) -> bool:
    """RabbitMQ looks a permission's pattern up anywhere in a name."""
    return bool(re.search(pattern, name))


QUEUES = [queue.name for queue in topology.list_queues(DEPARTMENTS)]
EXCHANGES = {exchange.name: exchange for exchange in topology.list_exchanges()}
USERS = [*topology.list_process_users(), *map(topology.build_department_rights, DEPARTMENTS)]


@pytest.mark.parametrize("processes", range(1, naming.PARTITIONS + 3))
def test_the_processes_of_a_service_share_all_partitions_and_no_partition_twice(processes: int) -> None:
    taken = [i for process in range(processes) for i in naming.list_partitions(process, processes)]
    assert sorted(taken) == list(range(naming.PARTITIONS))


def test_names_are_declared_once() -> None:
    assert len(QUEUES) == len(set(QUEUES))
    assert len(EXCHANGES) == len(topology.list_exchanges())
    bindings = topology.list_bindings(DEPARTMENTS)
    assert len(bindings) == len(set(bindings))
    assert len({user.name for user in USERS}) == len(USERS)


def test_a_binding_leads_from_an_exchange_to_something_that_exists() -> None:
    for binding in topology.list_bindings(DEPARTMENTS):
        assert binding.source in EXCHANGES
        assert binding.destination in (EXCHANGES if binding.to_exchange else QUEUES)


def test_no_queue_is_left_without_a_binding() -> None:
    bound = {
        binding.destination for binding in topology.list_bindings(DEPARTMENTS) if not binding.to_exchange
    }
    assert set(QUEUES) == bound


@pytest.mark.parametrize("event", ALL, ids=lambda event: event.type)
def test_an_event_reaches_each_follower_by_one_binding_alone(event: type) -> None:
    for patterns in STREAMS.values():
        assert sum(_matches(pattern, event.type) for pattern in patterns) <= 1


def test_a_stream_that_is_followed_has_events_and_an_event_has_a_follower() -> None:
    patterns = {pattern for followed in (*STREAMS.values(), topology.LIVE_STREAMS) for pattern in followed}
    for pattern in patterns:
        assert any(_matches(pattern, event.type) for event in ALL)
    for event in ALL:
        assert any(_matches(pattern, event.type) for pattern in patterns)


def test_no_service_follows_itself() -> None:
    for service, patterns in STREAMS.items():
        assert not any(pattern.startswith(f"{service}.") for pattern in patterns)


@pytest.mark.parametrize("service", topology.RPC_SERVICES)
def test_a_command_reaches_the_queue_of_commands_and_a_query_the_queue_of_queries(service: str) -> None:
    bindings = [binding for binding in topology.list_bindings(()) if binding.source == topology.RPC]

    def reached(key: str) -> list[str]:
        return [binding.destination for binding in bindings if _matches(binding.routing_key, key)]

    assert reached(naming.name_command_key(service, "report_case")) == [naming.name_command_queue(service)]
    assert reached(naming.name_query_key(service, "get_case")) == [naming.name_query_queue(service)]


def test_an_inbox_has_no_delivery_limit_and_a_department_has_one_with_a_place_for_dead_letters() -> None:
    for queue in topology.list_queues(DEPARTMENTS):
        if ".inbox." in queue.name or queue.name.startswith("dispatch.replies."):
            assert queue.arguments["x-queue-type"] == "quorum"
            assert "x-dead-letter-exchange" not in queue.arguments
    limited = topology.list_department_queues("CGJ")[0].arguments
    assert limited["x-delivery-limit"] == topology.DEPARTMENT_DELIVERY_LIMIT
    assert limited["x-dead-letter-exchange"] in EXCHANGES
    assert "x-max-length" not in limited


def test_partitions_are_chosen_by_the_header_that_the_relay_sets() -> None:
    for service in SERVICES:
        exchange = EXCHANGES[naming.name_inbox_exchange(service)]
        assert exchange.type == "x-consistent-hash"
        assert exchange.arguments == {"hash-header": "ordering-key"}


@pytest.mark.parametrize(
    "user", [user for user in USERS if user.name != "operator"], ids=lambda user: user.name
)
def test_a_pattern_is_anchored_at_both_ends(user: topology.User) -> None:
    topics = [pattern for _, pattern in user.topics]
    for pattern in (user.configure, user.write, user.read, *topics):
        assert pattern.startswith("^")
        assert pattern.endswith("$")


@pytest.mark.parametrize("user", USERS, ids=lambda user: user.name)
def test_nobody_but_the_operator_declares_anything_that_has_a_name(user: topology.User) -> None:
    may = [name for name in (*QUEUES, *EXCHANGES) if _allowed(user.configure, name)]
    assert bool(may) == (user.name == "operator")


@pytest.mark.parametrize("code", DEPARTMENTS)
def test_a_department_reads_its_own_queue_alone(code: str) -> None:
    rights = topology.build_department_rights(code)
    names = (*QUEUES, *EXCHANGES)
    assert [name for name in names if _allowed(rights.read, name)] == [naming.name_department_queue(code)]


@pytest.mark.parametrize("code", DEPARTMENTS)
def test_a_department_writes_replies_under_its_own_key_alone(code: str) -> None:
    rights = topology.build_department_rights(code)
    assert [name for name in EXCHANGES if _allowed(rights.write, name)] == [topology.REPLIES]
    assert not _allowed(rights.write, "")
    keys = (*DEPARTMENTS, "", "#", f"{code}.x", *(event.type for event in ALL))
    topics = dict(rights.topics)
    assert [key for key in keys if _allowed(topics[topology.REPLIES], key)] == [code]


@pytest.mark.parametrize("code", DEPARTMENTS)
def test_a_department_has_a_topic_row_for_every_topic_exchange_it_may_write(code: str) -> None:
    rights = topology.build_department_rights(code)
    writable = {
        name
        for name, exchange in EXCHANGES.items()
        if exchange.type == "topic" and _allowed(rights.write, name)
    }
    assert writable <= {exchange for exchange, _ in rights.topics}
    assert all(pattern == "^$" for exchange, pattern in rights.topics if exchange != topology.REPLIES)


@pytest.mark.parametrize("service", topology.RPC_SERVICES)
def test_a_service_reads_its_own_queues_and_all_of_them(service: str) -> None:
    user = next(user for user in USERS if user.name == service)
    inboxes = [naming.name_inbox_queue(service, i) for i in range(naming.PARTITIONS) if service in SERVICES]
    own = {naming.name_command_queue(service), naming.name_query_queue(service), *inboxes}
    own |= {naming.name_reply_queue(code) for code in DEPARTMENTS} if service == "dispatch" else set()
    assert {name for name in (*QUEUES, *EXCHANGES) if _allowed(user.read, name)} == own


def test_a_process_writes_to_no_queue_and_only_to_the_exchanges_of_its_job() -> None:
    names = (*QUEUES, *EXCHANGES, "amq.default")
    written = {
        user.name: {name for name in names if _allowed(user.write, name)}
        for user in topology.list_process_users()
        if user.name != "operator"
    }
    assert written == {
        **{service: set(naming.RPC_REPLY_EXCHANGES) for service in topology.RPC_SERVICES},
        "relay": {topology.EVENTS, topology.DEPARTMENTS},
        "gateway": {topology.RPC},
        "live": {topology.RPC},
    }


def test_a_broker_user_says_which_department_speaks() -> None:
    for code in DEPARTMENTS:
        assert topology.find_department_of_user(topology.name_department_user(code)) == code
    for user in ("dispatch", "department", "department.", "departments.CGJ", ""):
        assert topology.find_department_of_user(user) is None


def test_what_a_department_says_is_kept_apart_from_what_it_hears() -> None:
    said = {message.type for message in department.FROM_DEPARTMENT}
    assert said.isdisjoint(message.type for message in department.TO_DEPARTMENT)

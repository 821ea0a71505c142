import json
import re

from contracts import naming, topology
from ops.cell import REPOSITORY
from ops.definitions import COMMITTED, build_document, main, read_department_codes, to_text


def test_the_committed_definitions_are_made_from_the_topology() -> None:
    assert COMMITTED.read_text(encoding="utf-8") == to_text(build_document(read_department_codes()))
    assert main(["--check"]) == 0


def test_the_committed_definitions_hold_no_password() -> None:
    users = json.loads(COMMITTED.read_text(encoding="utf-8"))["users"]
    assert users
    assert all("password" not in field for user in users for field in user)


def test_every_department_has_topic_permissions_beside_its_permissions() -> None:
    content = json.loads(COMMITTED.read_text(encoding="utf-8"))
    with_topics = {row["user"] for row in content["topic_permissions"]}
    departments = {user["name"] for user in content["users"] if user["name"].startswith("department.")}
    assert departments == {f"department.{code}" for code in read_department_codes()}
    assert departments <= with_topics


def test_every_department_has_limits_and_no_process_of_the_cell_has_any() -> None:
    users = json.loads(COMMITTED.read_text(encoding="utf-8"))["users"]
    wanted = {
        "max-connections": topology.DEPARTMENT_CONNECTIONS,
        "max-channels": topology.DEPARTMENT_CHANNELS,
    }
    for user in users:
        assert user.get("limits") == (wanted if user["name"].startswith("department.") else None)


def test_a_broker_in_a_container_has_the_limits_of_a_private_one() -> None:
    lines = (REPOSITORY / "deploy" / "rabbitmq" / "rabbitmq.conf").read_text(encoding="utf-8").splitlines()
    assert f"channel_max = {topology.CHANNELS_PER_CONNECTION}" in lines
    assert f"max_message_size = {naming.MAX_MESSAGE_BYTES}" in lines


def test_departments_queues_alone_have_a_limit_of_deliveries() -> None:
    """Without one of its own, a queue of RabbitMQ 4 drops a message after 20 restarts of a service."""
    content = json.loads(COMMITTED.read_text(encoding="utf-8"))
    (policy,) = content["policies"]
    assert policy["definition"] == {"delivery-limit": 1_000_000_000}
    quorum = [queue for queue in content["queues"] if queue["arguments"].get("x-queue-type") == "quorum"]
    unlimited = {queue["name"] for queue in quorum if re.search(policy["pattern"], queue["name"])}
    limited = {queue["name"] for queue in quorum if "x-delivery-limit" in queue["arguments"]}
    assert limited == {f"department.{code}" for code in read_department_codes()}
    assert unlimited == {queue["name"] for queue in quorum} - limited

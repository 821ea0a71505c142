"""The broker gives what the alerts go by, asked as the configuration asks it."""

import re
import urllib.request
from urllib.parse import urlencode

import amqp
import pytest
import yaml

from contracts.naming import name_reply_queue
from deploy.prometheus import targets
from ops.cell import Cell
from ops.runtime.status import check_alarms
from ops.servers.rabbitmq import RabbitNode
from tests.support.servers import connect
from tests.support.toy.process import eventually


def test_the_broker_tells_every_measure_of_a_queue_that_an_alert_goes_by(
    rabbitmq: RabbitNode, server_cell: Cell
) -> None:
    """Seen failing: with the family of the counts alone: no bytes."""
    jobs = yaml.safe_load((targets.HERE / "prometheus.yml").read_text("utf-8"))["scrape_configs"]
    [job] = [each for each in jobs if each["job_name"] == "rabbitmq-queues"]
    port, asked = server_cell.ports["rabbitmq-metrics"], urlencode(job["params"], doseq=True)
    url = f"http://127.0.0.1:{port}{job['metrics_path']}?{asked}"
    named = set(re.findall(r"rabbitmq_detailed_\w+", (targets.HERE / "rules.yml").read_text("utf-8")))
    queue = name_reply_queue("GAF")
    with connect(rabbitmq.url("operator")) as connection:
        for _ in range(3):
            connection.channel().basic_publish(amqp.Message(b"x" * 1000), "", queue)

    def told() -> dict[str, float]:
        with urllib.request.urlopen(url, timeout=10) as answer:
            lines = [line for line in answer.read().decode().splitlines() if f'queue="{queue}"' in line]
        return {line.partition("{")[0]: float(line.split()[-1]) for line in lines}

    wanted = {"rabbitmq_detailed_queue_messages": 3, "rabbitmq_detailed_queue_messages_bytes": 3000}
    assert named == wanted.keys()
    assert eventually(lambda: wanted.items() <= told().items(), every_s=0.5)


@pytest.mark.usefixtures("rabbitmq")
def test_a_broker_that_is_well_says_that_its_queues_run(server_cell: Cell) -> None:
    """Seen failing: after the log of the quorum queues was killed in the broker."""
    port = server_cell.ports["rabbitmq-metrics"]
    with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics", timeout=10) as answer:
        lines = answer.read().decode().splitlines()
    [line] = [each for each in lines if each.startswith("rabbitmq_raft_term_total")]
    assert float(line.split()[1]) > 0
    assert check_alarms(port) == (True, "")

"""The dashboard over a running cell: a real Prometheus, every expression, every process."""

import re
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import requests

from deploy.grafana import closed_loop
from deploy.panels import DISK_DAYS_LEFT
from ops.cell import PROCESSES
from tests.component.gateway.cell import Cell
from tests.e2e.district import CLERK, WORKER, a_report, eventually
from tests.support.prometheus import Prometheus, promtool

pytestmark = pytest.mark.extended

# What Grafana puts in the place of its variables; at one scrape a second these are short.
VARIABLES = {"$__rate_interval": "30s", "$__range": "5m", "$community": ".*"}
BROKER_JOBS = 2
ARCHIVED = 'sum(qiaotou_case_steps_total{step="archived"}) > 0'
BACKLOG = "sum(qiaotou_department_orders_open) > 0"
STILL_OPEN = "sum(qiaotou_cases_open) > 0"


def filled(expression: str) -> str:
    for name, value in VARIABLES.items():
        expression = expression.replace(name, value)
    assert "$" not in expression
    return expression


@pytest.fixture(scope="module")
def prometheus(district: Any, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Prometheus]:
    """Prometheus, which has seen a case go from report to archive."""
    with Prometheus(tmp_path_factory.mktemp("prometheus"), district.cell.ports) as started:
        started.wait_for_targets(len(PROCESSES) + BROKER_JOBS)
        go_round(district)
        scraped_again(started)
        # A series that was born with its first count has not grown yet: only the next one is a rate.
        go_round(district)
        worker = district.person(WORKER)
        worker.post("/cases", a_report(evidence=[worker.photo()])).raise_for_status()
        for sign in (ARCHIVED, STILL_OPEN, BACKLOG):
            eventually(lambda sign=sign: started.query(sign), bool)
        scraped_again(started)
        yield started


def scraped_again(prometheus: Prometheus) -> None:
    """Wait until every process has been scraped twice from now on."""
    for _ in range(2):
        since = time.time()
        eventually(
            lambda since=since: prometheus.query(f"min(timestamp(up)) > {since} and min(up) == 1"), bool
        )


def seen_lately(prometheus: Prometheus, series: str) -> set[str]:
    """Return the processes for which the series was above zero within the last minute.

    A scrape's time limit is the interval, here a second, and a busy machine sometimes exceeds it.
    """
    return {each["metric"]["process"] for each in prometheus.query(f"max_over_time({series}[1m]) > 0")}


def go_round(district: Any) -> None:
    """Take one case from report to archive, leave another open, and have one request refused."""
    worker, clerk = district.person(WORKER), district.person(CLERK)
    reported = worker.post("/cases", a_report(evidence=[worker.photo()]))
    assert reported.status_code == 201, reported.text
    district.person("resident").post("/cases", a_report()).raise_for_status()
    case_id = reported.json()["case_id"]
    district.handle("CGJ", case_id)
    worker.case_when(case_id, "answered")
    worker.post(f"/cases/{case_id}/checks", {"evidence": [worker.photo()]}).raise_for_status()
    visit = {"resolved": True, "score": 5, "channel": "phone"}
    clerk.post(f"/cases/{case_id}/visits/satisfied", visit).raise_for_status()
    district.person("archivist").post(f"/cases/{case_id}/archive", {}).raise_for_status()
    assert clerk.post(f"/cases/{case_id}/visits/satisfied", visit).status_code == 409


# The forecast needs hours of data: tests/integration/deploy/test_panels.py has them.
@pytest.mark.parametrize("expression", [each for each in closed_loop.expressions() if each != DISK_DAYS_LEFT])
def test_an_expression_of_the_dashboard_gives_data(prometheus: Prometheus, expression: str) -> None:
    found = prometheus.query(filled(expression))
    assert found
    assert any(each["value"][1] != "NaN" for each in found), found


def test_a_metric_of_the_dashboard_is_there_by_itself(prometheus: Prometheus) -> None:
    """`or vector(0)` gives data for a name that nobody shows: so each name is asked for alone."""
    named = set(re.findall(r"\b(?:qiaotou|rabbitmq|process)_\w+", " ".join(closed_loop.expressions())))
    assert named
    assert [name for name in sorted(named) if not prometheus.query(name)] == []


def test_the_communities_are_offered_to_choose_from(prometheus: Prometheus) -> None:
    assert {each["metric"]["community"] for each in prometheus.query("qiaotou_cases_open")} >= {"c01"}


def test_a_choice_of_one_community_leaves_out_the_others(prometheus: Prometheus) -> None:
    (expression,) = (each for each in closed_loop.expressions() if "by (community)" in each)
    chosen = prometheus.query(expression.replace("$community", "c01"))
    assert {each["metric"]["community"] for each in chosen} == {"c01"}


def test_the_operations_page_draws_the_cases_that_were_closed(prometheus: Prometheus, tmp_path: Path) -> None:
    gateway = Cell(tmp_path, prometheus_url=prometheus.url())
    token = gateway.token("operator")

    def read_closed() -> list[float | None]:
        answer = gateway.get("/operations/graphs", token=token).get_json()
        assert answer["state"] == "ok"
        (throughput,) = (each for each in answer["graphs"] if each["code"] == "throughput")
        return [value for line in throughput["lines"] if line["code"] == "closed" for value in line["values"]]

    # An hour ago nothing was measured.
    assert eventually(read_closed, any)[0] is None


def test_all_six_steps_were_counted(prometheus: Prometheus) -> None:
    counted = {each["metric"]["step"] for each in prometheus.query("qiaotou_case_steps_total > 0")}
    assert {"reported", "classified", "started", "answered", "checked", "closed", "archived"} <= counted


@pytest.mark.parametrize("process", PROCESSES)
def test_a_process_shows_clean_metrics(district: Any, process: str) -> None:
    shown = requests.get(district.metrics(process), timeout=60)
    assert shown.status_code == 200
    checked = promtool("check", "metrics", given=shown.text)
    assert (checked.returncode, checked.stdout, checked.stderr) == (0, "", "")


@pytest.mark.parametrize("process", PROCESSES)
def test_no_label_of_a_process_is_an_id(district: Any, process: str) -> None:
    shown = requests.get(district.metrics(process), timeout=60).text
    values = set(re.findall(r'="([^"]*)"', shown))
    long_ids = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-|[0-9a-f]{16,}|\d{6}-\d{8}-\d{6}")
    assert not [value for value in values if long_ids.search(value)]


@pytest.mark.parametrize("metric", ["process_cpu_seconds_total", "process_resident_memory_bytes"])
def test_every_process_says_what_it_costs(prometheus: Prometheus, metric: str) -> None:
    assert seen_lately(prometheus, f'{metric}{{job="qiaotou"}}') == set(PROCESSES)


def test_a_healthy_cell_raises_no_alarm(prometheus: Prometheus) -> None:
    paging = {"ProcessDown", "BrokerDisconnected", "RelayWithoutLeader", "OutboxLag", "QueueBacklog"}
    # One slow scrape makes an alert pending, until the next one.
    eventually(prometheus.alerts, paging.isdisjoint)


def test_the_written_configuration_asks_every_process(prometheus: Prometheus) -> None:
    assert seen_lately(prometheus, "up") == {*PROCESSES, "rabbitmq"}

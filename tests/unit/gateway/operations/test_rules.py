"""The page of operators goes by the rules that Prometheus goes by."""

from datetime import timedelta
from pathlib import Path

import pytest
import yaml

from gateway.operations.observer import OWN_RULES
from gateway.operations.routes import RUNBOOK
from gateway.operations.rules import RULES, Increase, Rule, read_rules
from gateway.operations.samples import Sample, Selector
from gateway.operations.words import ALERTS, FIGURES

ALL = (*read_rules(), *read_rules(OWN_RULES))


def named(name: str) -> Rule:
    [rule] = [each for each in ALL if each.name == name]
    return rule


def queue(name: str, value: float, metric: str = "rabbitmq_detailed_queue_messages") -> Sample:
    return Sample(metric, {"queue": name, "process": "rabbitmq"}, value)


def nothing(_selector: Selector, _within: timedelta) -> float:
    return 0


def growing(failed: float, all_of_them: float) -> Increase:
    return lambda selector, _within: failed if selector.patterns else all_of_them


def test_every_alert_has_its_place_on_the_page_and_its_page_in_the_runbook() -> None:
    [group] = yaml.safe_load(RULES.read_text("utf-8"))["groups"]
    assert {rule["alert"] for rule in group["rules"]} | {each.name for each in read_rules(OWN_RULES)} == set(
        ALERTS
    )
    assert [each.name for each in ALL if not (RUNBOOK / f"{each.page}.md").is_file()] == []
    assert [name for name, words in ALERTS.items() if words.figure not in FIGURES] == []


def test_an_alert_names_what_is_beyond_its_limit() -> None:
    samples = [Sample("up", {"process": "intake"}, 0), Sample("up", {"process": "relay"}, 1)]
    assert named("ProcessDown").beyond(samples, nothing) == {"intake": 0}
    assert named("ProcessDown").after == timedelta(minutes=1)


def test_samples_are_added_up_where_the_rule_does() -> None:
    samples = [queue("intake.inbox.0", 600), queue("intake.inbox.0", 600), queue("notify.inbox.1", 1000)]
    assert named("QueueBacklog").beyond(samples, nothing) == {"intake.inbox.0": 1200}
    leaders = [Sample("qiaotou_relay_leader", {"database": "intake"}, value) for value in (0, 1)]
    assert named("RelayWithoutLeader").beyond(leaders, nothing) == {}
    assert named("RelayWithoutLeader").beyond(leaders[:1], nothing) == {"intake": 0}


def test_a_relay_that_stands_by_for_another_host_alarms_nobody() -> None:
    waiting = Sample("qiaotou_relay_leader", {"database": "intake"}, 0)
    standby = Sample("qiaotou_relay_standby", {"database": "intake"}, 1)
    assert named("RelayWithoutLeader").beyond([waiting, standby], nothing) == {}


def test_one_of_several_conditions_is_enough() -> None:
    flood = queue("dispatch.replies.CGJ", 33 * 2**20, "rabbitmq_detailed_queue_messages_bytes")
    assert named("DepartmentIsNotKeptUpWith").beyond([flood], nothing) == {"dispatch.replies.CGJ": 33 * 2**20}


def test_what_a_rule_leaves_out_is_left_out() -> None:
    samples = [queue("department.SBX", 5), queue("department.CGJ", 5), queue("department.CGJ.dead", 5)]
    assert named("DepartmentDoesNotTakeItsOrders").beyond(samples, nothing) == {"department.CGJ": 5}


def test_the_sandboxs_queues_raise_no_alert() -> None:
    samples = [queue("department.SBX.dead", 5), queue("dispatch.replies.SBX", 5000)]
    for name in ("DeadLetters", "DeadLettersLie", "DepartmentIsNotKeptUpWith"):
        assert named(name).beyond(samples, nothing) == {}


def test_failed_requests_count_by_their_share() -> None:
    assert named("RequestsFail").beyond([], growing(6, 100)) == {"": 0.06}
    assert named("RequestsFail").beyond([], growing(5, 100)) == {}
    assert named("RequestsFail").beyond([], growing(0, 0)) == {}


def test_a_condition_of_another_form_is_refused(tmp_path: Path) -> None:
    rules = yaml.safe_load(RULES.read_text("utf-8"))
    rules["groups"][0]["rules"][0]["expr"] = "absent(up)"
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(rules), "utf-8")
    with pytest.raises(ValueError, match=r"absent\(up\)"):
        read_rules(tmp_path / "rules.yml")

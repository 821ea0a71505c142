"""A service is built from its features, and a hook reaches all of them."""

import sys
from types import SimpleNamespace

import pytest

from chassis.entrypoints.service import build_service
from chassis.entrypoints.timers import EveryTimer
from chassis.features import Every, Feature, Hook, WhenDue
from chassis.processing.commands import command
from chassis.processing.events import on
from chassis.processing.queries import answer
from contracts.parked import ListParked, ReplayParked
from contracts.registry.events import PersonDeleted


def build(*features):
    return build_service("toy", features, event_linger_s=0.1)


def test_a_timer_becomes_an_entrypoint_with_its_name_and_options():
    runs = []
    service = build(Feature(timers=(Every("tidy", runs.append, seconds=7.0, eager=True),)))
    (entrypoint,) = service.tidy.nameko_entrypoints
    assert (type(entrypoint), entrypoint.interval, entrypoint.eager) == (EveryTimer, 7.0, True)
    service.tidy(SimpleNamespace(database="the database"))
    assert runs == ["the database"]


@pytest.mark.parametrize(
    "feature",
    [
        Feature(commands=(command(ReplayParked, print),)),
        Feature(queries=(answer(ListParked, print),)),
        Feature(events=(on(PersonDeleted, print),)),
        Feature(timers=(WhenDue("tidy", print),)),
    ],
)
def test_two_features_cannot_declare_the_same_message_or_timer(feature):
    build(feature)
    with pytest.raises(ValueError, match="declared twice"):
        build(feature, feature)


@pytest.mark.parametrize("name", ["execute", "receive", "events"])
def test_a_timer_cannot_replace_a_part_of_the_service(name):
    with pytest.raises(ValueError, match=name):
        build(Feature(timers=(WhenDue(name, print),)))


def test_a_failing_check_stops_the_start():
    service = build(Feature(), Feature(startup_checks=(lambda: 1 / 0,)))
    with pytest.raises(ZeroDivisionError):
        service.startup_checks.setup()


def test_a_hook_collects_its_own_values_in_the_order_of_the_features(monkeypatch):
    hook, other = Hook("toy_service"), Hook("toy_service")
    features = (Feature(hooks=(other.attach(0), hook.attach(2, 3))), Feature(hooks=(hook.attach(1),)))
    monkeypatch.setitem(sys.modules, "toy_service", SimpleNamespace(FEATURES=features))
    assert hook.collect() == [2, 3, 1]

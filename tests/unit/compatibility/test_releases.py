"""What was released is still true: add to it, and leave what is there. See CONTRIBUTING.md."""

import json
import re

from contracts import asyncapi, department
from devtools.compatibility import bus, http_api, messages, surface
from devtools.compatibility.baselines import Baseline, list_baselines, read_corrections
from devtools.compatibility.breaks import format_report
from gateway import openapi
from tests.contract import goldens
from tests.support.released import EVERY

NARROWED = " narrowed: "


def test_there_is_something_to_keep_to() -> None:
    assert "0.1.0" in [each.version for each in list_baselines()]


@EVERY
def test_the_http_api_does_what_it_did(released: Baseline) -> None:
    today = json.loads(openapi.PATH.read_bytes())
    found = format_report(
        released.version, http_api.find_breaks(released.read("openapi"), today), corrected=read_corrections()
    )
    assert not found, found


def test_every_correction_is_still_one() -> None:
    today = json.loads(openapi.PATH.read_bytes())
    breaks = [each for old in list_baselines() for each in http_api.find_breaks(old.read("openapi"), today)]
    current = surface.describe_surface()
    breaks += [each for old in list_baselines() for each in surface.find_breaks(old.read("surface"), current)]
    reported = {each for each in read_corrections() if NARROWED not in each}
    assert reported <= {f"{each.where}: {each.what}" for each in breaks}


def test_what_was_narrowed_is_a_released_operation() -> None:
    released = {
        f"{method.upper()} {re.sub(r'{[^}]*}', '{}', path)}"
        for old in list_baselines()
        for path, operations in old.read("openapi")["paths"].items()
        for method in operations
    }
    assert {each.partition(NARROWED)[0] for each in read_corrections() if NARROWED in each} <= released


@EVERY
def test_the_bus_carries_what_it_carried(released: Baseline) -> None:
    today, sent = json.loads(asyncapi.PATH.read_bytes()), {each.type for each in department.FROM_DEPARTMENT}
    found = format_report(released.version, bus.find_breaks(released.read("asyncapi"), today, sent=sent))
    assert not found, found


@EVERY
def test_messages_of_then_are_read_whole(released: Baseline) -> None:
    today, answers = (
        {each.name: type(each.body) for each in some} for some in (goldens.everything(), goldens.answers())
    )
    found = format_report(
        released.version, messages.find_breaks(released.read("messages"), today, answers=answers)
    )
    assert not found, found


@EVERY
def test_commands_packages_metrics_variables_and_roles_are_there(released: Baseline) -> None:
    breaks = surface.find_breaks(released.read("surface"), surface.describe_surface())
    found = format_report(released.version, breaks, corrected=read_corrections())
    assert not found, found

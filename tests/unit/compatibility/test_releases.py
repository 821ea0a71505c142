"""What was released is still true: add to it, and leave what is there. See CONTRIBUTING.md."""

import json
import re

from contracts import asyncapi, department
from devtools.compatibility import bus, http_api, messages, surface
from devtools.compatibility.baselines import Baseline, baselines, corrections
from devtools.compatibility.breaks import report
from gateway import openapi
from tests.contract import goldens
from tests.support.released import EVERY

NARROWED = " narrowed: "


def test_there_is_something_to_keep_to() -> None:
    assert "0.1.0" in [each.version for each in baselines()]


@EVERY
def test_the_http_api_does_what_it_did(released: Baseline) -> None:
    today = json.loads(openapi.PATH.read_bytes())
    found = report(
        released.version, http_api.breaks(released.read("openapi"), today), corrected=corrections()
    )
    assert not found, found


def test_every_correction_is_still_one() -> None:
    today = json.loads(openapi.PATH.read_bytes())
    breaks = [each for old in baselines() for each in http_api.breaks(old.read("openapi"), today)]
    current = surface.surface()
    breaks += [each for old in baselines() for each in surface.breaks(old.read("surface"), current)]
    reported = {each for each in corrections() if NARROWED not in each}
    assert reported <= {f"{each.where}: {each.what}" for each in breaks}


def test_what_was_narrowed_is_a_released_operation() -> None:
    released = {
        f"{method.upper()} {re.sub(r'{[^}]*}', '{}', path)}"
        for old in baselines()
        for path, operations in old.read("openapi")["paths"].items()
        for method in operations
    }
    assert {each.partition(NARROWED)[0] for each in corrections() if NARROWED in each} <= released


@EVERY
def test_the_bus_carries_what_it_carried(released: Baseline) -> None:
    today, sent = json.loads(asyncapi.PATH.read_bytes()), {each.type for each in department.FROM_DEPARTMENT}
    found = report(released.version, bus.breaks(released.read("asyncapi"), today, sent=sent))
    assert not found, found


@EVERY
def test_messages_of_then_are_read_whole(released: Baseline) -> None:
    today, answers = (
        {each.name: type(each.body) for each in some} for some in (goldens.everything(), goldens.answers())
    )
    found = report(released.version, messages.breaks(released.read("messages"), today, answers=answers))
    assert not found, found


@EVERY
def test_commands_packages_metrics_variables_and_roles_are_there(released: Baseline) -> None:
    breaks = surface.breaks(released.read("surface"), surface.surface())
    found = report(released.version, breaks, corrected=corrections())
    assert not found, found

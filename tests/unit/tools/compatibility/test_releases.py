"""Programs written against the last release keep working. See CONTRIBUTING.md."""

import json
import re

from contracts import asyncapi, department
from gateway import openapi
from ops.cell import REPOSITORY
from tools.compatibility import bus, http_api
from tools.compatibility.baselines import list_baselines

LAST = list_baselines()[-1]


def read_upgrade_notes() -> str:
    """Return the steps for those who come from the last release."""
    page = (REPOSITORY / "docs/operator/upgrading.md").read_text("utf-8")
    return page.partition(f"\n## From {LAST.version}\n")[2].partition("\n## ")[0]


def test_the_upgrade_notes_name_every_public_operation_that_breaks() -> None:
    named = re.findall(r"`([A-Z]+) (/[\w/{}.-]+)", read_upgrade_notes())
    announced = {(method, "/api/v1" + re.sub(r"{\w+}", "{}", path)) for method, path in named}
    breaks = http_api.find_breaks(LAST.read("openapi"), json.loads(openapi.PATH.read_bytes()))
    assert [str(each) for each in breaks if tuple(each.where.split()[:2]) not in announced] == []


def test_no_message_of_the_departments_breaks() -> None:
    today, sent = json.loads(asyncapi.PATH.read_bytes()), {each.type for each in department.FROM_DEPARTMENT}
    assert [str(each) for each in bus.find_breaks(LAST.read("asyncapi"), today, sent=sent)] == []

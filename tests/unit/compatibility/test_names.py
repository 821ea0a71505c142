"""Generated clients keep their method and class names."""

import json
import re
from pathlib import Path

import pytest

from devtools.compatibility.baselines import Baseline, list_baselines, read_frozen_names
from devtools.compatibility.names import collect_names, find_breaks
from gateway import openapi

UPGRADE_NOTES = Path(__file__).parents[3] / "docs" / "integrator" / "upgrading.md"
TODAY = openapi.PATH.read_text("utf-8")
# The names of 0.1.0 were changed in 0.2.0, before anything compared them.
GUARDED = [each for each in list_baselines() if each.version != "0.1.0"]


def lost_in(document: str) -> list[str]:
    return [each.where for each in find_breaks(read_frozen_names(), collect_names(json.loads(document)))]


def test_no_frozen_name_has_changed() -> None:
    assert lost_in(TODAY) == []


@pytest.mark.parametrize("released", GUARDED, ids=lambda each: each.version)
def test_no_released_name_has_changed(released: Baseline) -> None:
    assert (
        list(map(str, find_breaks(collect_names(released.read("openapi")), collect_names(json.loads(TODAY)))))
        == []
    )


def test_a_renamed_operation_is_found() -> None:
    renamed = TODAY.replace('"report_case"', '"report"')
    assert lost_in(renamed) == ["POST /api/v1/cases operationId report_case"]


def test_a_renamed_schema_is_found() -> None:
    renamed = re.sub(r'(["/])Timeline"', r'\1History"', TODAY)
    assert sorted(lost_in(renamed)) == ["GET /api/v1/cases/{}/timeline 200 Timeline", "schemas Timeline"]


def test_schemas_that_swap_their_names_are_found() -> None:
    swap = {"MergeCase": "RefuseCase", "RefuseCase": "MergeCase"}
    swapped = re.sub(r'(?<=["/])(MergeCase|RefuseCase)(?=")', lambda found: swap[found[0]], TODAY)
    assert "POST /api/v1/cases/{}/merge body MergeCase" in lost_in(swapped)


def test_new_operations_and_schemas_are_allowed() -> None:
    document = json.loads(TODAY)
    document["components"]["schemas"]["Novelty"] = {"type": "object"}
    document["paths"]["/novelties"] = {"get": {"operationId": "novelties", "parameters": [], "responses": {}}}
    assert lost_in(json.dumps(document)) == []


def test_the_upgrade_notes_list_every_name_that_changed_after_the_first_release() -> None:
    old, new = (collect_names(Baseline(version).read("openapi")) for version in ("0.1.0", "0.2.0"))
    rows = re.findall(r"^\| `(\w+)` \| (.+?) \|", UPGRADE_NOTES.read_text("utf-8"), re.MULTILINE)
    listed = {name: set(re.findall(r"`(\w+)`", successors)) for name, successors in rows}
    assert set(listed) >= set(old["schemas"]) - set(new["schemas"])
    for place in (old.keys() & new.keys()) - {"schemas"}:
        for name in set(old[place]) - set(new[place]):
            assert listed[name] >= set(new[place]), place

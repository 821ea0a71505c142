"""Every text and choice that the API takes in the loop of a case is followed to its reader by a test."""

from collections.abc import Iterator
from typing import Any

from tests.e2e.operations import API, OPERATIONS, Operation
from tests.e2e.relaying import Move
from tests.e2e.relays import RELAYS
from tools.generate import forms

LOOP = ("/cases", "/orders", "/department/orders", "/conference/meetings/{meeting_id}/items")
OTHER_OPERATIONS = {
    *("hand_in_result", "hand_in_statement", "make_sandbox_order"),  # for departments' software
    "bulk",  # the steps that are here, for many cases at once
    "write_entry_of_case",  # the diary, which is not for those who handle the case
    # Searches, which keep nothing.
    *("find_cases", "find_nearby_cases", "search_orders", "table_page"),
    # Typed and found again in `journeys/test_mediated_leak.py`.
    *("open_mediation", "record_mediation_meeting", "conclude_case", "follow_up_case"),
    "propose_erasure",  # sent and confirmed in `tests/e2e/test_erasure.py`
    *("answer_outcome", "share_result"),  # typed in `web/tests/casePage.test.ts`
    # Typed in `web/tests/casePage.test.ts`.
    *("add_order_note", "assign_order", "report_progress", "supervise_order"),
    # Typed in `web/tests/deskPages.test.ts`.
    *("report_centre_progress", "supervise_case"),
    # Typed in `web/tests/proceedingForms.test.ts`.
    *("accept_petition", "name_petition_leader", "link_petition", "request_petition_review"),
    "answer_help_request",  # typed and read in `journeys/test_water_cut.py`
    *("change_handling", "answer_for_unit"),  # read in `tests/integration/loop/test_written_answers.py`
    # Read in `tests/integration/loop/test_passing_down.py`.
    *("pass_down_order", "approve_draft", "send_draft_back"),
    "state_danger",  # answered in `web/tests/dangers.test.ts`
    "rule_on_result_time",  # typed in `web/tests/doubtfulResult.test.ts`
}
# Not entered by anybody: how a program names what it has handed in before.
OTHER_FIELDS = {"result_id", "result_sha256", "statement_id", "statement_sha256"}
OTHER_FIELDS |= {"planned", "public_reason"}  # typed in `web/tests/casePage.test.ts`
OTHER_FIELDS |= {"needs_help"}  # ticked and found in `journeys/test_water_cut.py`
OTHER_FIELDS |= {"still_affected"}  # chosen and found in `journeys/test_water_cut.py`
OTHER_FIELDS |= {"heard"}  # accepted and corrected in `web/tests/transcripts.test.ts`
OTHER_FIELDS |= {"written"}  # chosen in `web/tests/handling.test.ts`
OTHER_FIELDS |= {"incident"}  # set by a button; nobody types it
OTHER_FIELDS |= {"elsewhere"}  # it only keeps the home from standing in for a place
OTHER_FIELDS |= {"separate"}  # people say in their words what is different


def fields_of(schema: dict[str, Any], within: str = "") -> Iterator[str]:
    """Yield the texts and choices of a body: all its fields but times, positions and files."""
    for name, each in forms._resolve(API, schema).get("properties", {}).items():
        found = forms._resolve(API, each)
        is_files = found.get("items", {}).get("format") == "uuid"
        if is_files or found.get("format") == "date-time" or "longitude_deg" in found.get("properties", {}):
            continue
        if "properties" in found:
            yield from fields_of(found, f"{within}{name}.")
        elif name not in OTHER_FIELDS:
            yield f"{within}{name}"


def asked_by(operation: Operation) -> set[str]:
    in_path = {part[1:-1] for part in operation.path.split("/") if part[:1] == "{" and part[-4:] != "_id}"}
    return {f"{operation.name}.{name}" for name in (*in_path, *fields_of(operation.body))}


ASKED = {
    field
    for operation in OPERATIONS.values()
    if operation.path.startswith(LOOP) and operation.name not in OTHER_OPERATIONS
    for field in asked_by(operation)
} - {"classify_case.grid"}  # chosen and found in `tests/integration/intake/case/test_places.py`
RELAYED = {
    f"{step.operation}.{name}"
    for steps in RELAYS.values()
    for step in steps
    if isinstance(step, Move)
    for name in step.answers
}


def test_every_field_of_the_loop_is_typed_and_found() -> None:
    assert set() == ASKED - RELAYED, "add a move to tests/e2e/relays.py"


def test_every_field_that_is_typed_is_known_to_be_of_the_loop() -> None:
    assert set() == RELAYED - ASKED

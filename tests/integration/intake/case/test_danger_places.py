"""Where the rescuer of a danger is sent, if nobody has stated its place."""

from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest
from msgspec import UNSET, json

from chassis.refusal import NotFound
from contracts.intake.commands.cases import CorrectPlace, RedactCase
from contracts.intake.commands.danger import ConfirmDanger
from contracts.intake.queries import GetCase
from contracts.intake.views.cases import CaseReceipt, CaseView
from contracts.registry.events import UNKNOWN_PLACE
from contracts.vocabulary import MentionSource, PlaceMention, Role
from services.intake.case.queries.cases import get_case
from services.intake.danger.timers import confirm_all_overdue
from tests.integration.intake.case.test_danger import GAS, listed
from tests.integration.intake.district import (
    DISPATCHER,
    OFFICER,
    WORKER,
    code_of,
    move_clock,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake
from tests.support.migrations import run_again

MENTION = PlaceMention(code="c01-g01", source=MentionSource.TEXT, start=0, end=3)


def a_call(intake: Intake, **fields: Any) -> CaseReceipt:
    nowhere = {"grid": UNSET, "address": "", "point": None, "evidence": (), "category": "0202"}
    return reported(intake, somebody(Role.HOTLINE), **nowhere | {"text": GAS, "anonymous": True} | fields)


def read(intake: Intake, case: CaseReceipt, by=DISPATCHER) -> CaseView:
    return get_case(intake.database, by, GetCase(case_id=case.case_id))


def take(intake: Intake, command: Any, case: CaseReceipt, **fields: Any) -> Any:
    return intake.ask((command(command_id=uuid4(), case_id=case.case_id, **fields), DISPATCHER))[0]


def events_of(intake: Intake, case: CaseReceipt) -> list[dict[str, Any]]:
    return [json.decode(each.data) for each in intake.emitted(case.case_id)]


def places_told(intake: Intake, case: CaseReceipt) -> list[tuple[str, bool]]:
    return [(each["grid"], "place_unconfirmed" in each) for each in events_of(intake, case)]


def test_a_confirmed_danger_goes_to_the_place_that_its_words_name_marked_as_unconfirmed(
    intake: Intake,
) -> None:
    case = a_call(intake, mention=MENTION)
    assert [(each.grid, each.unconfirmed_place) for each in listed(intake)] == [(UNKNOWN_PLACE, "c01-g01")]
    with pytest.raises(NotFound):
        read(intake, case, WORKER)
    receipt(take(intake, ConfirmDanger, case))
    assert places_told(intake, case) == [(UNKNOWN_PLACE, False), ("c01-g01", True), ("c01-g01", True)]
    for reader in (WORKER, OFFICER):
        assert (read(intake, case, reader).grid, read(intake, case, reader).mention) == ("c01-g01", MENTION)
    receipt(take(intake, CorrectPlace, case, grid="c01-g01", reason="已电话核实"))
    assert (read(intake, case).mention, places_told(intake, case)[-1]) == (None, ("c01-g01", False))


def test_a_ticked_danger_wakes_the_named_places_worker_with_its_report(intake: Intake) -> None:
    assert places_told(intake, a_call(intake, mention=MENTION, danger=True)) == [("c01-g01", True)]


def test_a_home_that_stands_in_for_the_place_is_unconfirmed(intake: Intake) -> None:
    home = PlaceMention(code="c01-g01", source=MentionSource.HOME, start=0, end=0)
    assert places_told(intake, a_call(intake, grid="c01-g01", mention=home)) == [("c01-g01", True)]


def test_a_danger_with_words_but_no_place_is_sent_without_one(intake: Intake) -> None:
    case = a_call(intake)
    receipt(take(intake, ConfirmDanger, case))
    assert (read(intake, case).grid, read(intake, case).lead) == (UNKNOWN_PLACE, "CGJ")


@pytest.mark.parametrize("category", ["0202", "0401"])
@pytest.mark.parametrize(
    ("command", "fields"),
    [(CorrectPlace, {"address": "粮站后面", "reason": "已回电"}), (RedactCase, {"text": "粮站后面漏气"})],
)
def test_a_rescuer_who_would_get_neither_place_nor_words_is_sent_once_the_dispatcher_gives_one(
    intake: Intake, category: str, command: Any, fields: dict[str, str]
) -> None:
    case = a_call(intake, confidential=True, category=category)
    move_clock(intake, timedelta(minutes=6))
    confirm_all_overdue(intake.database)
    assert code_of(take(intake, ConfirmDanger, case)) == "invalid"
    assert ([each.lacks_directions for each in listed(intake)], read(intake, case).lead) == ([True], None)
    receipt(take(intake, command, case, **fields))
    assert read(intake, case).lead == "CGJ"
    assert events_of(intake, case)[-1]["rescue"] is True


def test_a_stored_provisional_grid_becomes_an_unconfirmed_place_unless_it_was_corrected(
    intake: Intake,
) -> None:
    guessed, corrected = (reported(intake, text=GAS, address="东门 未选地点，网格为暂填") for _ in range(2))
    receipt(take(intake, CorrectPlace, corrected, grid="c02-g01", reason="已回电"))
    run_again(intake.database, "services.intake.migrations.versions.0099_unconfirmed_places")
    views = read(intake, guessed), read(intake, corrected)
    assert [(each.address, each.mention and each.mention.code) for each in views] == [
        ("东门", "c01-g01"),
        ("东门", None),
    ]

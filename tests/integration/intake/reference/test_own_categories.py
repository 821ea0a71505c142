"""Intake's rules in a district with codes of its own, and what they forget of an earlier meaning."""

from datetime import UTC, date, datetime, timedelta
from typing import Any
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.refusal import NotFound
from contracts.categories import Flag, Purpose, Traits
from contracts.intake.application_queries import GetCatalogue
from contracts.intake.commands.applications import SaveCatalogueItem
from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.danger import ConfirmDanger, SaveDangerRules
from contracts.intake.commands.hotline import AddHistory
from contracts.intake.commands.nearby import FollowCase, SavePublicCategories
from contracts.intake.queries import GetDangerRules, GetPublicCategories, ListNearbyCases
from contracts.intake.views.hotline import HistoricalCase
from contracts.intake.views.incidents import IncidentState
from contracts.procedures import Procedure
from contracts.vocabulary import Kind, Urgency
from services.intake.danger.rule_handlers import get_rules
from services.intake.incident.running.timers import advance_all
from services.intake.nearby.queries import get_categories
from services.intake.proceedings.application.catalogue import get_catalogue
from services.intake.suggestion import suggesting
from services.intake.triage.nearby import list_nearby_cases
from services.intake.triage.training_program import learn_all
from tests.integration.intake.district import (
    DISPATCHER,
    NEIGHBOUR,
    RESIDENT,
    TEXT,
    categories,
    move_clock,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.incident.test_incident_running import crowd, opened, shown
from tests.integration.intake.nearby.test_public_matters import OPERATOR, do, listed, matter
from tests.integration.intake.recurring import test_recurring_problems as recurring
from tests.integration.intake.running import Intake
from tests.integration.intake.triage.test_learning import learned
from tests.integration.intake.triage.test_triage_desk import (
    UNUSUAL,
    classify,
    first_suggestion,
    report,
    triage,
)

GAS, FIRE, MINE = "三号楼二单元楼道里有很浓的煤气味", "三号楼楼道里着火了", "三号井透水"
CLOSED = date(2013, 1, 1)
PUBLISHABLE, OUTAGE = (Flag.PUBLISHABLE,), (Flag.OUTAGE,)


@pytest.fixture(autouse=True)
def _looks_each_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(suggesting, "READ_AGAIN_S", 0.0)


def define(intake: Intake, code: str, name: str = "某类", until: date | None = None, **traits: Any) -> None:
    """Define a category of the district's own; one with a purpose is urgent."""
    _, lamp = next(categories())
    own = Traits(**traits)
    urgency = Urgency.URGENT if own.purposes and own.procedure is Procedure.REPAIR else Urgency.NORMAL
    event = replace(
        lamp, code=code, parent="6", groups=("6",), name_zh=name, kind=Kind.EVENT, urgency=urgency, traits=own
    )
    intake.tell("registry", (f"category:{code}", replace(event, valid_to=until)))


def define_rescuers(intake: Intake) -> None:
    define(intake, "637", purposes=(Purpose.GAS_LEAK,))
    define(intake, "900", purposes=(Purpose.RESCUE, Purpose.FIRE))


def confirm(intake: Intake, case: Any) -> list[str]:
    """Confirm a danger, and return the categories of the case and of a rescue beside it."""
    receipt(intake.ask((ConfirmDanger(command_id=uuid4(), case_id=case.case_id), DISPATCHER))[0])
    found = "SELECT category FROM cases WHERE :id IN (case_id, rescue_of) ORDER BY rescue_of NULLS FIRST"
    return [code for (code,) in intake.rows(found, id=case.case_id)]


def rescuer(intake: Intake, text: str) -> str:
    (code,) = confirm(intake, reported(intake, text=text, category=None))
    return code


def save_rules(intake: Intake, mine: str | None = None, **changes: Any) -> None:
    """Save the rules as they are shown, with one more for mines."""
    rules = get_rules(intake.database, DISPATCHER, GetDangerRules()).rules
    own = replace(rules.rules[0], name="矿井", category=mine, lines=("透水",))
    saving = SaveDangerRules(command_id=uuid4(), rules=replace(rules, rules=(*rules.rules, own), **changes))
    assert isinstance(intake.ask((saving, DISPATCHER))[0], bytes)


def test_the_built_in_rules_lead_to_the_categories_that_have_their_purposes(intake: Intake) -> None:
    define(intake, "0402", "违法用地")
    define_rescuers(intake)
    assert [rescuer(intake, each) for each in (GAS, FIRE, "有人被困在电梯里")] == ["637", "900", "900"]
    rules = get_rules(intake.database, DISPATCHER, GetDangerRules()).rules
    assert (rules.category, {each.category for each in rules.rules}) == ("900", {"637", "900"})


def test_a_saved_rule_follows_the_one_purpose_that_it_meant(intake: Intake) -> None:
    define_rescuers(intake)
    save_rules(intake)
    define(intake, "637")
    define(intake, "638", purposes=(Purpose.GAS_LEAK,))
    define(intake, "900", purposes=(Purpose.RESCUE,))
    define(intake, "901", purposes=(Purpose.FIRE,))
    assert [rescuer(intake, each) for each in (GAS, FIRE, MINE)] == ["638", "901", "900"]


@pytest.mark.parametrize("change", [{"meaning": 2}, {"until": CLOSED}])
def test_a_rule_whose_category_is_gone_leads_to_the_general_rescue(intake: Intake, change: Any) -> None:
    define_rescuers(intake)
    define(intake, "77")
    save_rules(intake, "77")
    assert rescuer(intake, MINE) == "77"
    define(intake, "77", **change)
    assert rescuer(intake, MINE) == "900"
    assert get_rules(intake.database, DISPATCHER, GetDangerRules()).rules.rules[-1].category == "900"


def test_a_danger_has_a_rescuer_although_the_rules_name_none(intake: Intake) -> None:
    define_rescuers(intake)
    save_rules(intake, category=None)
    assert rescuer(intake, MINE) == "900"


def test_saved_rules_keep_their_categories_until_those_change(intake: Intake) -> None:
    define(intake, "0402", purposes=(Purpose.GAS_LEAK,))
    define(intake, "77")
    save_rules(intake, "77")
    assert [rescuer(intake, each) for each in (GAS, MINE)] == ["0402", "77"]
    define(intake, "0402", "违法用地", meaning=2)
    define_rescuers(intake)
    assert [rescuer(intake, each) for each in (GAS, MINE)] == ["637", "77"]


def test_a_case_is_not_its_own_rescue_because_its_code_has_become_the_rescuers(intake: Intake) -> None:
    define(intake, "637", "公交晚点")
    case = reported(intake, category="637")
    receipt(intake.ask((AddText(command_id=uuid4(), case_id=case.case_id, text=GAS), RESIDENT))[0])
    define(intake, "637", purposes=(Purpose.GAS_LEAK,), meaning=2)
    assert confirm(intake, case) == ["637", "637"]


def public(intake: Intake) -> Any:
    return get_categories(intake.database, GetPublicCategories())


def test_a_new_category_is_public_only_once_it_is_chosen_even_with_a_built_in_code(intake: Intake) -> None:
    define(intake, "637", flags=PUBLISHABLE, resembles="0202")
    define(intake, "0203", "涉黄举报", flags=PUBLISHABLE)
    chosen, _ = reported(intake, category="637"), reported(intake, category="0203")
    assert (listed(intake), public(intake).categories) == ([], ("0101", "0202"))
    assert do(intake, SavePublicCategories, None, OPERATOR, categories=("637",)) == "ok"
    assert listed(intake) == [chosen.case_id]


def test_a_code_with_a_new_meaning_leaves_the_list_and_never_shows_its_earlier_cases(intake: Intake) -> None:
    earlier, other = reported(intake), reported(intake, category="0101")
    define(intake, "0202", flags=PUBLISHABLE, resembles="0202", meaning=2)
    later, now = reported(intake), public(intake)
    assert (listed(intake), now.version, now.dropped) == ([other.case_id], 2, ("0202",))
    again = {"kind": SavePublicCategories, "case": None, "who": OPERATOR, "categories": ("0202",)}
    assert do(intake, **again, expected_version=1) == "stale_version"
    assert do(intake, **again, expected_version=2) == "ok"
    assert (listed(intake), public(intake).dropped) == ([later.case_id], ())
    with pytest.raises(NotFound):
        matter(intake, earlier)
    assert do(intake, FollowCase, earlier, NEIGHBOUR) == "not_found"
    near = list_nearby_cases(
        intake.database, NEIGHBOUR, ListNearbyCases(category="0202", grid="c01-g01", text=TEXT)
    )
    assert [each.case_id for each in near.items] == [later.case_id]


def test_a_case_that_was_reported_while_its_category_was_private_stays_private(intake: Intake) -> None:
    define(intake, "637")
    earlier = reported(intake, category="637")
    define(intake, "637", flags=PUBLISHABLE)
    assert do(intake, SavePublicCategories, None, OPERATOR, categories=("637",)) == "ok"
    assert listed(intake) == []
    with pytest.raises(NotFound):
        matter(intake, earlier)


def test_sample_words_come_through_the_resemblance_and_names_tell_siblings_apart(intake: Intake) -> None:
    define(intake, "0303", "公交晚点")
    for code, name in (("636", "居民供热"), ("637", "学校供热")):
        define(intake, code, name, resembles="0303")
    for text in ("学校的暖气片冰凉", "居民家的暖气片冰凉"):
        report(intake, text=text)
    assert [each.suggestions[0].category for each in triage(intake)] == ["637", "636"]


def test_a_name_outweighs_the_words_that_its_category_borrows(intake: Intake) -> None:
    define(intake, "636", "工地扬尘", resembles="0105")
    define(intake, "637", "工地")
    report(intake, text="工地扬尘")
    assert first_suggestion(intake) == "636"


def test_an_accusation_is_proposed_for_the_districts_own_category_of_complaints(intake: Intake) -> None:
    define(intake, "0702", "公交晚点")
    define(intake, "637", procedure=Procedure.COMPLAINT, purposes=(Purpose.STAFF_COMPLAINT,))
    report(intake, text="我要举报网格员收红包")
    report(intake, text="公交晚点半小时")
    accusation, bus = triage(intake)
    assert [each.category for each in accusation.suggestions] == ["637"]
    assert (bus.suggestions[0].category, bus.confidential) == ("0702", False)


def test_the_category_that_a_waiting_report_names_is_suggested_only_in_that_meaning(intake: Intake) -> None:
    define(intake, "637", procedure=Procedure.COMPLAINT, purposes=(Purpose.STAFF_COMPLAINT,))
    define(intake, "638", procedure=Procedure.COMPLAINT)
    report(intake, category="638")
    assert first_suggestion(intake) == "638"
    define(intake, "638", "公交晚点", meaning=2)
    assert first_suggestion(intake) == "637"


def test_what_was_learned_for_an_earlier_meaning_is_forgotten_at_once(intake: Intake) -> None:
    def add_history(number: str) -> None:
        past = (HistoricalCase(number=number, text=UNUSUAL, category_code="637"),)
        intake.ask((AddHistory(command_id=uuid4(), import_id=uuid4(), cases=past), OPERATOR))

    define(intake, "637")
    classify(intake, report(intake, text=UNUSUAL), "637")
    add_history("1")
    report(intake, text=UNUSUAL)
    learn_all(intake.database)
    assert (learned(intake), first_suggestion(intake)) == (["637", "637"], "637")
    define(intake, "637", meaning=2)
    assert learned(intake) == []
    assert first_suggestion(intake) != "637"
    add_history("2")
    learn_all(intake.database)
    assert (learned(intake), first_suggestion(intake)) == (["637"], "637")


def test_the_catalogue_has_examples_by_resemblance_and_no_entry_of_an_earlier_meaning(intake: Intake) -> None:
    def offered() -> dict[str, str]:
        return {each.name: each.category for each in get_catalogue(intake.database, GetCatalogue()).items}

    service = {"procedure": Procedure.APPLICATION, "flags": (Flag.CATALOGUE,)}
    define(intake, "0801", "公交晚点")
    for code, name in (("636", "养老机构"), ("637", "高龄补贴")):
        define(intake, code, name, resembles="0804", **service)
    own = {"name": "助餐卡", "eligibility": "老年人", "papers": (), "department": "CGJ", "working_days": 3}
    assert do(intake, SaveCatalogueItem, None, OPERATOR, category="0801", **own) == "invalid"
    assert do(intake, SaveCatalogueItem, None, OPERATOR, category="636", **own) == "ok"
    assert offered() == {"高龄津贴": "637", "助餐卡": "636"}
    define(intake, "636", "入学申请", meaning=2, **service)
    assert offered() == {"高龄津贴": "637"}


def test_an_own_category_without_flags_recurs_until_its_code_gets_another_meaning(intake: Intake) -> None:
    define(intake, "637")
    cases = recurring.report(intake, times=3, category="637")
    assert list(recurring.grouped(intake).values()) == [cases]
    define(intake, "637", meaning=2)
    assert recurring.listed(intake) == {}


def test_a_private_category_recurs_only_with_its_flag_and_only_for_the_centre(intake: Intake) -> None:
    define(intake, "637", procedure=Procedure.DISPUTE)
    recurring.report(intake, category="637")
    define(intake, "637", procedure=Procedure.DISPUTE, flags=(Flag.GROUPED_BY_NAME,))
    cases = recurring.report(intake, times=3, category="637")
    assert list(recurring.grouped(intake).values()) == [cases]
    assert recurring.listed(intake, recurring.COMMITTEE) == {}
    define(intake, "637", procedure=Procedure.DISPUTE)
    assert recurring.listed(intake) == {}


def test_an_incident_draws_no_reports_of_another_meaning_and_a_planned_one_lapses(intake: Intake) -> None:
    define(intake, "637", flags=OUTAGE)
    plain = {"category": "637", "separate": False, "evidence": ()}
    running = opened(intake, category="637")
    planned = opened(intake, "c02", category="637", starts_at=datetime.now(UTC) + timedelta(hours=1))
    assert reported(intake, somebody("resident"), **plain).incident_id == running.case_id
    define(intake, "637", flags=OUTAGE, meaning=2)
    assert reported(intake, somebody("resident"), **plain).state == "classified"
    move_clock(intake, timedelta(hours=2))
    advance_all(intake.database)
    assert shown(intake, planned).state is IncidentState.DISMISSED


def test_a_burst_counts_only_reports_of_the_present_meaning(intake: Intake) -> None:
    define(intake, "637", flags=OUTAGE)
    assert not crowd(intake, 4, category="637")
    define(intake, "637", flags=OUTAGE, meaning=2)
    assert not crowd(intake, 4, category="637")
    assert [len(each.reports) for each in crowd(intake, 1, category="637")] == [5]


# The tables that name a category, and need not know which meaning of its code.
WITHOUT_MEANING = {
    "automatic_decision": "a record of one case, which decides nothing later",
    "figure_case": "a copy of one case's facts",
    "learned_category": "no release since 0.3 reads it",
}


def test_every_table_that_names_a_category_stores_its_meaning_or_has_a_reason(intake: Intake) -> None:
    """See `services/intake/reference/meanings.py`."""
    found = intake.rows("""
        SELECT table_name FROM information_schema.columns WHERE table_schema = current_schema()
        GROUP BY 1 HAVING bool_or(column_name ~ 'categor') AND NOT bool_or(column_name ~ 'meaning|traits')
    """)
    assert {name for (name,) in found} == set(WITHOUT_MEANING)

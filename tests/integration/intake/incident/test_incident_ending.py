"""An incident ends by building, and resumes where it is not over."""

from datetime import UTC, datetime, timedelta
from functools import reduce
from uuid import uuid4

import pytest
from msgspec.structs import replace

from contracts.dispatch.events import WorkOrderOffered, WorkOrderSigned
from contracts.intake.commands.cases import ArchiveCase, FailCheck, ReopenCase
from contracts.intake.commands.corrections import LeaveIncident
from contracts.intake.commands.incidents import (
    ChangeIncident,
    DismissIncident,
    EndIncident,
    PostIncidentUpdate,
)
from contracts.intake.commands.outcomes import AnswerOutcome
from contracts.intake.incident_events import IncidentTold
from contracts.intake.incident_queries import GetIncident
from contracts.intake.outcome_queries import GetOutcome
from contracts.intake.views.cases import Channel
from contracts.intake.views.incidents import Supply
from contracts.registry.events import Tier
from contracts.vocabulary import Building, ChosenPlace, Name
from services.intake.case.store import reads
from services.intake.figures.tally import Tally
from services.intake.incident.answers.handlers import ask_all_reporters
from services.intake.incident.answers.queries import get_outcome
from services.intake.incident.answers.repository import find_awaiting_answer
from services.intake.incident.joining.handlers import update_members
from services.intake.incident.overview.handlers import get_incident
from services.intake.incident.reminders import remind_all
from services.intake.incident.running.resuming import resume_all
from tests.integration.intake.case.test_merged_outcomes import saying
from tests.integration.intake.district import (
    ARCHIVIST,
    DISPATCHER,
    INSPECTOR,
    OFFICER,
    WORKER,
    a_check,
    a_completion,
    an_order,
    code_of,
    kinds,
    move_clock,
    places,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.incident.test_incident_running import in_hours, news, opened, shown, take
from tests.support.messages import sent_of

ONE, TWO, THREE = BUILDINGS = tuple(f"c01-g01-b0{n}" for n in (1, 2, 3))
HOTLINE = somebody("hotline")


def define_buildings(intake):
    grid = dict(places())["place:c01-g01"]
    defined = (replace(grid, code=each, tier=Tier.BUILDING, parent=grid.code) for each in BUILDINGS)
    intake.tell("registry", *((f"place:{each.code}", each) for each in defined))


@pytest.fixture
def main(intake):
    define_buildings(intake)
    return opened(intake, "c01", category="0202", starts_at=in_hours(-1))


class Home:
    """A household with one report."""

    def __init__(self, intake, building, by=None, **fields):
        self.intake, self.by = intake, by or somebody("resident")
        named = Building(code=building, name=Name(zh="3号楼", en="Building 3"))
        place = ChosenPlace(grid="c01-g01", building=named, name=named.name.zh)
        fields |= {"building": building, "found_place": place, "separate": False, "evidence": ()}
        self.case = reported(intake, self.by, **fields)

    def say(self, *, fixed, reason=""):
        answer = AnswerOutcome(
            command_id=uuid4(), case_id=self.case.case_id, fixed=fixed, reason=reason, channel=Channel.APP
        )
        receipt(self.intake.ask((answer, self.by))[0])

    @property
    def stored(self):
        with self.intake.database.reading() as connection:
            return reads.find_case(connection, self.case.case_id)

    @property
    def is_asked(self):
        with self.intake.database.reading() as connection:
            return bool(find_awaiting_answer(connection, [self.stored], self.by.account))

    @property
    def outcome(self):
        return get_outcome(self.intake.database, self.by, GetOutcome(case_id=self.case.case_id))


def settle(intake, main):
    """Run the timers twice, since a second run must change nothing, and return the public view."""
    for _ in range(2):
        resume_all(intake.database)
        update_members(intake.database)
        view = shown(intake, main)
        ask_all_reporters(intake.database)
        remind_all(intake.database)
    return view


def divided(intake, main):
    view = settle(intake, main)
    return view.state, view.still_affected, view.restored


def told(intake):
    return [
        (each["state"], each["places"], each["reporters"]) for each in sent_of(intake.database, IncidentTold)
    ]


def orders(intake, case):
    return sum(each in {"classified", "reworked", "reopened"} for each in kinds(intake, case))


def finish(intake, main, cycle=1, **fields):
    order_id = uuid4()
    steps = [an_order(kind, main, order_id, cycle=cycle) for kind in (WorkOrderOffered, WorkOrderSigned)]
    intake.tell("dispatch", *steps, a_completion(main, order_id, cycle=cycle))
    assert take(intake, EndIncident, main, OFFICER, text="已恢复", **fields) == "done"
    settle(intake, main)


def fail_check(intake, main, **fields):
    check = a_check(main)
    failed = FailCheck(
        command_id=uuid4(),
        case_id=main.case_id,
        reason="还是不行",
        evidence=check.evidence,
        point=check.point,
        **fields,
    )
    receipt(intake.ask((failed, WORKER))[0])


def test_buildings_are_restored_one_after_another_and_each_is_told_and_asked_once(intake, main):
    first, second = Home(intake, ONE), Home(intake, TWO)
    assert take(intake, EndIncident, main, OFFICER, text="1号楼好了", restored=(ONE,)) == "done"
    assert divided(intake, main) == ("open", (TWO, THREE, "c01-g02"), (ONE,))
    assert (first.is_asked, first.outcome.result) == (True, "1号楼好了")
    assert (second.is_asked, second.outcome.finished_at) == (False, None)
    assert [
        Home(intake, each, category="0202").case.incident_id == main.case_id for each in (ONE, THREE)
    ] == [False, True]
    take(intake, PostIncidentUpdate, main, OFFICER, text="还要一会", estimate=in_hours(2))
    assert first.outcome.result == "1号楼好了"
    assert take(intake, EndIncident, main, OFFICER, text="都好了") == "invalid"
    finish(intake, main)
    assert divided(intake, main) == ("ended", (), ("c01",))
    rest, account = [TWO, THREE, "c01-g02"], str(first.by.account)
    assert told(intake)[1] == ("ended", [ONE], [account])
    assert [(state, area, account in to, len(to)) for state, area, to in told(intake)[2:]] == [
        ("open", rest, False, 2),
        ("ended", rest, False, 2),
    ]
    assert [kinds(intake, each.case).count("outcome_asked") for each in (first, second)] == [1, 1]
    assert orders(intake, main) == 1


def test_a_lead_that_completes_but_names_a_dry_building_gets_one_order_for_it(intake, main):
    finish(intake, main, still_affected=(TWO,), estimate=in_hours(3))
    take(intake, EndIncident, main, OFFICER, text="还差2号楼", still_affected=(TWO,))
    assert divided(intake, main) == ("open", (TWO,), (ONE, THREE, "c01-g02"))
    assert (orders(intake, main), shown(intake, main).latest.estimate is None) == (2, False)
    assert take(intake, DismissIncident, main, reason="算了") == "invalid"
    assert take(intake, EndIncident, main, text="好了", still_affected=("c02",)) == "invalid"
    take(intake, ChangeIncident, main, title="扩大了", places=("c01", "c02"))
    assert divided(intake, main)[1] == (TWO, "c02")


@pytest.mark.parametrize("is_checked", [False, True])
def test_a_completion_that_arrives_after_the_dry_building_was_named_does_not_end_it(intake, main, is_checked):
    order_id = uuid4()
    completion = a_completion(main, order_id)
    intake.tell("dispatch", *(an_order(kind, main, order_id) for kind in (WorkOrderOffered, WorkOrderSigned)))
    take(intake, EndIncident, main, OFFICER, text="还差2号楼", still_affected=(TWO,))
    intake.tell("dispatch", completion)
    if is_checked:
        intake.ask((a_check(main), WORKER))
    assert (divided(intake, main)[:2], orders(intake, main)) == (("open", (TWO,)), 2)


def test_a_building_restored_too_early_is_corrected_on_record_for_fifteen_days(intake, main):
    home, other = Home(intake, ONE), Home(intake, TWO)
    finish(intake, main)
    take(intake, EndIncident, main, text="1号楼报早了", restored=(), still_affected=(ONE,))
    assert divided(intake, main) == ("open", (ONE,), (TWO, THREE, "c01-g02"))
    assert (home.is_asked, other.is_asked, other.outcome.result) == (False, True, "已恢复")
    assert told(intake)[-1] == ("open", [ONE], [str(home.by.account)])
    log = get_incident(intake.database, DISPATCHER, GetIncident(incident_id=main.case_id)).log
    assert [(each.role, each.resumed) for each in log if each.resumed] == [("dispatcher", (ONE,))]
    finish(intake, main, cycle=2)
    move_clock(intake, timedelta(days=16))
    assert take(intake, EndIncident, main, text="又停了", still_affected=(ONE,)) == "too_late_to_reopen"


@pytest.mark.parametrize(("named", "affected"), [((), "c01"), (("c02",), "c01"), ((TWO,), TWO)])
def test_a_failed_check_resumes_the_incident_and_asks_for_an_estimate(intake, main, named, affected):
    home = Home(intake, TWO)
    finish(intake, main)
    home.say(fixed=False)
    fail_check(intake, main, still_affected=named)
    assert divided(intake, main)[:2] == ("open", (affected,))
    assert (news(intake)[-2:], orders(intake, main)) == (["updated", "estimate_passed"], 2)
    assert home.stored.master_id == main.case_id
    assert take(intake, PostIncidentUpdate, main, OFFICER, text="继续抢修", estimate=in_hours(2)) == "done"


def test_an_inspector_who_reopens_the_main_case_resumes_the_incident_before_any_timer(intake, main):
    finish(intake, main)
    reopening = ReopenCase(command_id=uuid4(), case_id=main.case_id, reason="抽查不合格")
    intake.ask((a_check(main), WORKER), (reopening, INSPECTOR))
    assert take(intake, PostIncidentUpdate, main, OFFICER, text="继续抢修") == "done"
    assert divided(intake, main) == ("open", ("c01",), ())


def test_two_households_resume_their_building_after_the_main_case_has_closed(intake, main):
    first, second, third, content = homes = [Home(intake, ONE) for _ in range(4)]
    single = Home(intake, TWO)
    finish(intake, main)
    receipt(intake.ask((a_check(main), WORKER))[0])
    archiving = ArchiveCase(command_id=uuid4(), case_id=main.case_id)
    assert code_of(intake.ask((archiving, ARCHIVIST))[0]) == "illegal_transition"
    content.say(fixed=True)
    for each in (first, single):
        each.say(fixed=False)
    assert (settle(intake, main).state, first.stored.state) == ("ended", "classified")
    second.say(fixed=False)
    assert divided(intake, main)[:2] == ("open", (ONE,))
    third.say(fixed=False, reason="还是不行")
    settle(intake, main)
    assert [each.stored.master_id for each in (*homes, single)] == [main.case_id] * 4 + [None]
    assert [orders(intake, each) for each in (main, first.case, second.case, third.case)] == [2, 1, 0, 0]
    assert third.stored.report.later_words == ("还是不行",)
    assert "restored" not in kinds(intake, third.case)
    assert not any(each.is_asked or each.outcome.finished_at for each in homes)
    finish(intake, main, cycle=2)
    assert all(each.is_asked and each.outcome.fixed is None for each in homes)
    assert settle(intake, main).state == "ended"


@pytest.mark.parametrize(
    ("by", "addresses", "state"),
    [
        (somebody("resident"), ("101", "102"), "ended"),
        (None, ("1单元101", "101室"), "ended"),
        (HOTLINE, ("一单元", "楼上"), "ended"),
        (HOTLINE, ("101", "102"), "open"),
    ],
)
def test_one_household_never_counts_as_several(intake, main, by, addresses, state):
    homes = [Home(intake, ONE, by, address=each, text=f"路灯不亮 {each}") for each in addresses]
    finish(intake, main)
    for each in homes:
        each.say(fixed=False)
    assert settle(intake, main).state == state


def test_a_lead_cannot_hide_a_dry_building_by_completing_each_households_order(intake, main):
    first, second = Home(intake, ONE), Home(intake, ONE)
    finish(intake, main)
    first.say(fixed=False)
    order_id = uuid4()
    steps = [an_order(kind, first.case, order_id) for kind in (WorkOrderOffered, WorkOrderSigned)]
    intake.tell("dispatch", *steps, a_completion(first.case, order_id))
    assert first.stored.state == "answered"
    second.say(fixed=False)
    assert (divided(intake, main)[:2], orders(intake, second.case)) == (("open", (ONE,)), 0)
    finish(intake, main, cycle=2)
    assert settle(intake, main).state == "ended"


def test_staff_record_no_good_rating_for_a_caller_who_is_still_cut_off(intake, main):
    objector = Home(intake, ONE, HOTLINE, address="101", channel=Channel.HOTLINE)
    finish(intake, main)
    objector.say(fixed=False)
    fail_check(intake, main)
    settle(intake, main)
    newcomer = Home(intake, ONE, HOTLINE, address="102", channel=Channel.HOTLINE)
    for each in (objector, newcomer):
        assert each.stored.master_id == main.case_id
        praise = saying(each.case, fixed=True, score=5)
        assert code_of(intake.ask((praise, DISPATCHER))[0]) == "illegal_transition"


def test_a_guest_is_no_second_household(intake, main):
    homes = [Home(intake, ONE, by) for by in (somebody("resident", guest="code"), None)]
    finish(intake, main)
    for each in homes:
        each.say(fixed=False)
    assert settle(intake, main).state == "ended"
    assert [each.stored.state for each in homes] == ["reported", "classified"]


def test_new_reports_of_two_households_resume_a_building_but_other_matters_do_not(intake, main):
    finish(intake, main)
    first, _ = Home(intake, ONE), Home(intake, ONE, category="0301", text="想办居住证")
    assert settle(intake, main).state == "ended"
    second = Home(intake, ONE)
    assert divided(intake, main)[:2] == ("open", (ONE,))
    assert {first.stored.master_id, second.stored.master_id} == {main.case_id}


def test_not_fixed_joins_another_open_incident_of_the_building_until_its_reporter_leaves(intake, main):
    early, *later = homes = [Home(intake, ONE) for _ in range(3)]
    finish(intake, main)
    early.say(fixed=False)
    other = opened(intake, ONE, category="0202")
    for each in later:
        each.say(fixed=False)
    assert settle(intake, main).state == "ended"
    assert [(each.stored.master_id, orders(intake, each.case)) for each in homes] == [
        (other.case_id, count) for count in (1, 0, 0)
    ]
    intake.ask((LeaveIncident(command_id=uuid4(), case_id=early.case.case_id), early.by))
    settle(intake, main)
    assert early.stored.master_id is None


def test_not_fixed_does_not_join_an_incident_of_another_supply(intake, main):
    home = Home(intake, ONE)
    take(intake, ChangeIncident, main, title="停水", places=("c01",), supply=Supply.WATER)
    finish(intake, main)
    other = opened(intake, ONE, category="0202")
    take(intake, ChangeIncident, other, title="停电", places=(ONE,), supply=Supply.POWER)
    home.say(fixed=False)
    settle(intake, main)
    assert home.stored.state == "classified"


def test_a_danger_in_a_late_answer_leaves_the_resumed_incident(intake, main):
    home = Home(intake, ONE)
    finish(intake, main)
    fail_check(intake, main)
    settle(intake, main)
    home.say(fixed=False, reason="楼道着火了，有人被困")
    settle(intake, main)
    assert (home.stored.master_id, home.stored.danger.is_active) == (None, True)


@pytest.mark.parametrize(("hours", "missed_by"), [(-1, ("CGJ",)), (1, ())])
def test_a_limit_that_the_first_order_missed_stays_missed(intake, main, hours, missed_by):
    order_id = uuid4()
    offer = an_order(WorkOrderOffered, main, order_id, due_at=datetime.now(UTC) + timedelta(hours=hours))
    intake.tell("dispatch", offer, an_order(WorkOrderSigned, main, order_id), a_completion(main, order_id))
    take(intake, EndIncident, main, OFFICER, text="还差2号楼", still_affected=(TWO,))
    finish(intake, main, cycle=2)
    with intake.database.reading() as connection:
        entries = reads.load_timeline(connection, main.case_id)
    tally = reduce(Tally.with_entry, entries, Tally.start(entries[0], community="c01", grid="c01-g01"))
    assert (tally.missed_by, tally.reworked) == (missed_by, True)

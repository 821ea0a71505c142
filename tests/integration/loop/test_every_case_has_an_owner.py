"""Wherever a case lies and whichever posts are vacant, it is on the list of somebody who can move it on."""

from datetime import UTC, datetime

import pytest
from hypothesis import HealthCheck, Phase, given, note, settings
from hypothesis import strategies as st

from chassis.local_time import to_local_day
from contracts.registry.events import UNKNOWN_PLACE
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID, OPERATOR, RESIDENT, WORKER
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER, NEXT_WEEK
from tests.integration.loop.test_todos import RETURN, now, photos, report
from tests.integration.loop.todo_lists import HOTLINE, INSPECTOR, change, keep_only
from tests.support.messages import rows

desk = test_stopped_writes.desk
# In the order in which their lists are read.
POSTS = (WORKER, CLERK, "officer-cgj", "officer-mzj", COMMITTEE, INSPECTOR, DISPATCHER)
# Without a dispatcher a district takes no reports, and the operator's checklist says so.
VACANCIES = st.sets(st.sampled_from(POSTS[:-1]))
# A repair, a dispute and a petition.
CATEGORIES = ("0202", "0202", "0602", "0701")
REPORTS = (
    {"login": RESIDENT},
    {"login": HOTLINE},
    {"login": HOTLINE, "anonymous": True},
    {"login": WORKER},
    {"login": RESIDENT, "confidential": True},
    {"complaint": True},
    *({"complaint": True, "accused_role": role} for role in ("dispatcher", "inspector")),
)
# What else somebody has to do about a case does not move it on.
KINDS = ("triage", "question", "redirect", "approval", "order", "unattended", "check", "visit", "conference")
STOOD_IN = {
    "reported": "triage",
    "awaiting_reporter": "question",
    "classified": "redirect",
    "awaiting_conference": "conference",
}
WORDS = "情况已经了解清楚。"
MAX_STEPS = 12


@pytest.fixture(scope="module")
def places(desk):
    """A place of each level."""
    ((district,),) = rows(desk.cell.databases["intake"], "SELECT code FROM places WHERE tier = 'district'")
    street = {"code": "s01", "tier": "street", "parent": district, "name_zh": "青石镇", "name_en": "Qingshi"}
    desk.post(OPERATOR, "/reference/places", street | {"on": to_local_day(datetime.now(UTC)).isoformat()})
    return (HOME_GRID, "c02", "s01", district, UNKNOWN_PLACE)


class Walk:
    """Takes a case on, each step by whoever has it on their list."""

    def __init__(self, desk, draw, places):
        self.desk, self.draw = desk, draw
        keep_only(desk, None)
        how = self.pick(*REPORTS)
        self.case = report(desk, grid=HOME_GRID if WORKER in how.values() else self.pick(*places), **how)
        self.view = desk.get(self.reader(), self.case)
        self.change_staff()

    def pick(self, *choices):
        return self.draw(st.sampled_from(choices))

    def one_in(self, number):
        return self.pick(*range(number)) == number - 1

    def reader(self):
        statement = "SELECT accusation ->> 'role' FROM cases WHERE case_id = :id"
        ((accused,),) = rows(self.desk.cell.databases["intake"], statement, id=self.case.rpartition("/")[2])
        return INSPECTOR if accused == "dispatcher" else DISPATCHER

    def state(self):
        statement = "SELECT state FROM cases WHERE case_id = :id"
        return rows(self.desk.cell.databases["intake"], statement, id=self.view["case_id"])[0][0]

    def change_staff(self):
        vacant = self.draw(VACANCIES)
        self.staff = [each for each in POSTS if each not in vacant]
        keep_only(self.desk, [*self.staff, OPERATOR])

    def find_owner(self):
        for login in self.staff:
            for todo in self.desk.get(login, "/desks/todos?limit=100")["items"]:
                kinds = [each for each in (todo["kind"], *todo.get("also", ())) if each in KINDS]
                if kinds and todo["key"] == self.view["case_id"]:
                    return login, kinds[0]
        return None

    def get_order(self):
        statement = "SELECT id, state FROM work_order WHERE case_id = :id ORDER BY cycle DESC, redirect DESC"
        order_id, state = rows(self.desk.cell.databases["dispatch"], statement, id=self.view["case_id"])[0]
        return f"/orders/{order_id}", state

    def triage(self, login):
        if not self.view["anonymous"] and self.one_in(4):
            return self.desk.post(login, f"{self.case}/question", {"question": WORDS})
        is_complaint = self.view["restriction"]["procedure"] == "complaint"
        # The centre's own orders are the dispatchers', who may be the accused.
        centre = ("DDC",) if login == DISPATCHER else ()
        choice = {
            "category": self.view["category"] if is_complaint else self.pick(*CATEGORIES),
            "lead": self.pick("CGJ", *centre, *(() if is_complaint else ("COM",))),
            "written": self.one_in(2),
        }
        return self.desk.post(login, f"{self.case}/classification", choice)

    def question(self, login):
        self.desk.post(login, f"{self.case}/triage-resumption", {"reason": WORDS})

    def redirect(self, login):
        self.desk.post(login, f"{self.get_order()[0]}/redirection", {"department": "MZJ"})

    def order(self, login):
        path, state = self.get_order()
        path = f"/department{path}"
        if state == "offered":
            return self.desk.post(login, f"{path}/signature", {})
        if state == "suspended":
            return self.unattended(self.reader())
        steps = {each["step"] for each in self.desk.get(login, path)["actions"]}
        step = self.pick("complete", "complete", *sorted(steps & {"return", "ask_suspension"}))
        if step == "return":
            return self.desk.post(login, f"{path}/return", RETURN)
        if step == "ask_suspension":
            self.desk.post(login, f"{path}/suspension", {"reason": "season", "review_on": NEXT_WEEK})
            return self.approval(self.reader())
        return self.desk.post(login, f"{path}/completion", self.result(login))

    def approval(self, login):
        if login in self.staff:
            self.desk.post(login, f"{self.get_order()[0]}/suspension/grant", {"review_on": NEXT_WEEK})

    def unattended(self, login):
        path, state = self.get_order()
        if login not in self.staff:
            return
        if state == "suspended":
            self.desk.post(login, f"{path}/resumption", {})
        elif self.one_in(3) or "answer_for_unit" not in str(self.desk.get(login, path)["actions"]):
            self.desk.post(login, f"{path}/recall", {"reason": WORDS})
        else:
            self.desk.post(login, f"{path}/answer", self.result(login))

    def result(self, login):
        contact = {"at": now(), "channel": "phone"}
        return {"text": WORDS, "contact": contact, "evidence": photos(self.desk, login)}

    def check(self, login):
        evidence = {"evidence": photos(self.desk, login) if login == WORKER else []}
        self.desk.post(login, f"{self.case}/checks", evidence)

    def visit(self, login):
        if self.state() == "answered":
            self.check(login)
        elif self.one_in(2):
            self.desk.post(login, f"{self.case}/visits/dissatisfied", {"channel": "phone", "reason": WORDS})
        else:
            rating = {"channel": "phone", "resolved": True, "score": 5}
            self.desk.post(login, f"{self.case}/visits/satisfied", rating)

    def conference(self, _login):
        """Leave it there: a meeting is held for many cases."""


def forget(desk, case_id):
    set_aside = "UPDATE cases SET aside_at = now() WHERE case_id = :id AND closed_at IS NULL"
    change(desk, "intake", set_aside, id=case_id)
    parts = "UPDATE work_order_part SET open = false FROM work_order WHERE id = order_id AND case_id = :id"
    change(desk, "dispatch", parts, id=case_id)


@settings(
    max_examples=20,
    derandomize=True,
    deadline=None,
    phases=[Phase.generate],
    suppress_health_check=list(HealthCheck),
)
@given(data=st.data())
def test_no_open_case_is_on_nobodys_list(desk, places, data):
    walk = Walk(desk, data.draw, places)
    for _ in range(MAX_STEPS):
        if (state := walk.state()) == "closed":
            break
        if (owner := walk.find_owner()) is None:
            # Whoever is accused, or did the work, must not take the step even then.
            assert INSPECTOR not in walk.staff, state
            assert "vacant_inspector" in str(
                desk.get(OPERATOR, "/desks/todos?kind=vacant_inspector")["items"]
            )
            walk.staff.append(INSPECTOR)
            keep_only(desk, [*walk.staff, OPERATOR])
            owner = walk.find_owner()
        assert owner is not None, state
        login, kind = owner
        note(f"{state}: {login} has it under {kind}")
        # The inspector has every wait of a case that accuses the dispatchers under one kind.
        getattr(walk, STOOD_IN.get(state, kind) if kind == "check" else kind)(login)
        if walk.one_in(4):
            walk.change_staff()
    # So that the lists stay short.
    forget(desk, walk.view["case_id"])


def test_the_inspector_watches_her_question_on_a_complaint_about_the_dispatchers(desk):
    keep_only(desk, None)
    case = report(desk, complaint=True, accused_role="dispatcher")
    desk.post(INSPECTOR, f"{case}/question", {"question": WORDS})
    listed = desk.get(INSPECTOR, "/desks/todos?limit=100")["items"]
    assert case.rpartition("/")[2] in [each["key"] for each in listed]

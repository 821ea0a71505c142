"""Nothing names a person while she is being removed: either that is refused, or she stays."""

from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from itertools import count
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa

from chassis.context import Context
from chassis.principal import Principal
from contracts.registry.commands import updates
from contracts.registry.commands.imports import UndoImport
from contracts.vocabulary import Role
from demo.http_client import RefusedError
from services.registry.demo import CLERK, COMMITTEE, RESIDENT, SETTLED, WORKER, derive_account_id
from services.registry.privacy.deletion import delete_person
from services.registry.residents.imports.undo import handlers
from tests.integration.loop.test_applying_from_home import PAPERS, household  # noqa: F401 - a fixture
from tests.integration.loop.test_stopped_writes import before_and_after_requests
from tests.integration.registry.residents.importing import an_import, run_import
from tests.integration.registry.residents.test_imports import a_csv
from tests.integration.registry.residents.test_undoing_imports import send
from tests.support.messages import rows

AS_CLERK = Principal(
    subject=str(derive_account_id(CLERK)), roles=frozenset({Role.CLERK}), scope={"community": SETTLED}
)
NAMES = (f"安{first}{second}" for first in "润守巧凤建秀志桂" for second in "莲义云兰国英强芳")
BIRTHDAYS = (str(date(1941, 3, 2) - timedelta(days=45 * each)) for each in count())
_IS_WAITED_FOR = sa.text(
    "SELECT count(*) FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY(pg_blocking_pids(pid))"
)


class Newcomer:
    """Somebody whom an import has added to the household of the demo's resident."""

    def __init__(self, staff):
        self.desk, self.registry = staff, staff.cell.databases["registry"]
        query = "SELECT household FROM residence WHERE person_id = :id AND valid_to IS NULL"
        ((self.home,),) = rows(self.registry, query, id=derive_account_id(RESIDENT))
        before = self._list_persons()
        self.add(next(NAMES))
        (self.id,) = self._list_persons() - before

    def add(self, name):
        row = (self.home, "父母", name, next(BIRTHDAYS))
        self._import = an_import(a_csv(("户编码", "与户主关系", "姓名", "出生日期"), row))
        assert run_import(self.registry, self._import, AS_CLERK)["state"] == "done"

    def remove(self):
        send(self.registry, UndoImport(command_id=uuid4(), import_id=self._import.import_id), AS_CLERK)
        handlers.UNDOS.run_queued(self.registry)

    @property
    def stays(self):
        return self.id in self._list_persons()

    def is_named_by(self, naming):
        try:
            naming(self)
        except RefusedError as refusal:
            assert refusal.status in {404, 409, 422}  # noqa: PT017 - either outcome is right
            return False
        return True

    def _list_persons(self):
        return {str(each) for (each,) in rows(self.registry, "SELECT person_id FROM person")}


class Arrival(Newcomer):
    """Somebody whose arrival a clerk has confirmed."""

    def add(self, name):
        details = {"kind": "move_in", "household": self.home, "on": "2024-05-01", "birthday": next(BIRTHDAYS)}
        made = self.desk.post(
            WORKER, "/register-updates", {"details": details | {"name": name, "relation": "parent"}}
        )
        self._update_id = UUID(made["update_id"])
        self.desk.post(CLERK, f"/register-updates/{self._update_id}/confirmation", {})

    def remove(self):
        undo = updates.UndoRegisterUpdate(command_id=uuid4(), update_id=self._update_id, reason="确认错了")
        send(self.registry, undo, AS_CLERK)


def apply_at_the_window(person):
    body = {"item": "old-age", "received": PAPERS, "applicant": person.id, "household": person.home}
    person.desk.post(CLERK, "/applications", body)


def apply_from_home(person):
    body = {"item": "old-age", "applicant": person.id, **person.desk.photos(*PAPERS[:1])}
    person.desk.post(RESIDENT, "/applications", body)


def seat(person):
    person.desk.post(COMMITTEE, "/representatives", {"person_id": person.id, "seat": "committee"})


def visit(person):
    body = {"household": person.home, "person_id": person.id, "met": "spoke", "heard": "身体还好。"}
    person.desk.post(WORKER, "/diary", body)


@pytest.mark.parametrize("added", [Newcomer, Arrival])
@pytest.mark.parametrize("naming", [apply_at_the_window, apply_from_home, seat])
def test_a_removal_between_any_two_requests_refuses_the_matter_or_keeps_her(household, added, naming):  # noqa: F811
    for moment in count():
        person, moments = added(household), count()

        def remove(_key, person=person, moments=moments, moment=moment):
            if next(moments) == moment:
                person.remove()

        with before_and_after_requests(household.cell, remove):
            is_named = person.is_named_by(naming)
        assert is_named == person.stays
        if is_named:
            assert moment > 0
            break


@pytest.mark.parametrize("naming", [apply_at_the_window, visit])
def test_what_names_her_between_the_plan_of_an_undoing_and_its_writing_is_refused(
    household,  # noqa: F811
    monkeypatch,
    naming,
):
    assert Newcomer(household).is_named_by(naming)
    person, apply_undo, sent = Newcomer(household), handlers.apply_undo, []

    def name_first(plan, uow):
        sent.append(pool.submit(person.is_named_by, naming))
        while not (sent[0].done() or uow.connection.scalar(_IS_WAITED_FOR)):
            uow.connection.execute(sa.text("SELECT pg_sleep(0.01)"))
        apply_undo(plan, uow)

    monkeypatch.setattr(handlers, "apply_undo", name_first)
    with ThreadPoolExecutor(1) as pool:
        person.remove()
    assert (sent[0].result(), person.stays) == (False, False)


def test_looking_for_her_applications_does_not_keep_her(household):  # noqa: F811
    person = Newcomer(household)
    household.get(CLERK, f"/applications?applicant={person.id}")
    person.remove()
    assert not person.stays


def test_she_is_not_named_between_the_two_approvals_of_her_deletion(household):  # noqa: F811
    person = Newcomer(household)
    path = f"/people/{person.id}/data-requests"
    path += (
        f"/{household.post(CLERK, path, {'kind': 'deletion', 'text': '本人到窗口申请'})['request_id']}/answer"
    )
    household.post(CLERK, path, {"agreed": True})
    assert not person.is_named_by(apply_at_the_window)
    household.post(COMMITTEE, path, {"agreed": False, "answer": "本人要办理高龄津贴。"})
    assert person.is_named_by(apply_at_the_window)


def test_intake_refuses_a_case_whose_applicant_was_deleted_on_its_way(household):  # noqa: F811
    person = Newcomer(household)

    def delete(key):
        if ".commands." in key and person.stays:
            with person.registry.writing(Context(principal=AS_CLERK, correlation_id="t")) as uow:
                delete_person(uow, UUID(person.id), at=uow.now)
            household.cell.deliver()

    with before_and_after_requests(household.cell, delete):
        assert not person.is_named_by(apply_at_the_window)

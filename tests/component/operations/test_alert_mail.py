"""People are told of alerts by e-mail: once when they begin, and once when they are over."""

import json
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

import msgspec
import pytest

from chassis.mail import InvalidMailSettingsError
from contracts.registry.views.reference import DepartmentView
from contracts.vocabulary import Name
from gateway.answers import Departments
from gateway.operations.answers import Affected, Operations, Problem, Urgency
from gateway.operations.mailing import (
    ALERTS_TO,
    AlertMailer,
    fetch_department_names,
    read_alert_mail_settings,
)
from tests.support.answers import Answers
from tests.support.mailbox import Mailbox, mailbox
from tests.support.tls import certificate

BEGAN = datetime(2026, 7, 1, 8, tzinfo=UTC)
PEOPLE = "duty@district.example, chief@district.example"
NAMES = {"CGJ": Name(zh="城市管理局", en="City management")}
pytestmark = pytest.mark.filterwarnings("ignore:Requiring AUTH while not requiring TLS")


class Duty:
    """Whoever is told, with a clock and the alerts that fire."""

    def __init__(self, box: Mailbox, folder: Path) -> None:
        self.box = box
        self.record = folder / "told.json"
        self.now = BEGAN
        self.firing: dict[tuple[str, str], Urgency] = {}
        self._environment = box.variables() | {ALERTS_TO: PEOPLE, "SSL_CERT_FILE": str(folder / "chain.pem")}
        self.restart()

    def restart(self) -> None:
        self.mailer = AlertMailer(
            read_alert_mail_settings(self._environment),
            record=self.record,
            names=lambda: NAMES,
            site="https://qiaotou.example",
            monotonic=self._seconds,
        )

    def after(self, seconds: float) -> list[str]:
        """Let time pass, looking every 15 seconds; return the subjects of new letters."""
        before = len(self.box.letters)
        until = self.now + timedelta(seconds=seconds)
        while self.now < until:
            self.now += timedelta(seconds=15)
            self.mailer.notify(self._state(), set(self.firing))
        return [str(letter["Subject"]) for letter in self.box.letters[before:]]

    def _seconds(self) -> float:
        return (self.now - BEGAN).total_seconds()

    def _state(self) -> Operations:
        nothing = Name(zh="", en="")
        problems = [
            Problem(
                alert=alert,
                urgency=urgency,
                title=nothing,
                advice=nothing,
                page="disk-full",
                affected=(Affected(code=code, since=BEGAN, figure=nothing),),
            )
            for (alert, code), urgency in self.firing.items()
        ]
        return Operations(
            at=self.now,
            watched_since=BEGAN - timedelta(days=1),
            problems=tuple(problems),
            alerts=(),
            processes=(),
            departments=(),
            services=(),
            disks=(),
            certificate_until=None,
            backed_up_at=None,
        )


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Mailbox, Path]]:
    file = certificate(tmp_path_factory.mktemp("mail"), "127.0.0.1")
    with mailbox(file) as box:
        yield box, file


@pytest.fixture
def duty(server: tuple[Mailbox, Path], tmp_path: Path) -> Iterator[Duty]:
    box, file = server
    (tmp_path / "chain.pem").write_bytes(file.read_bytes())
    box.letters.clear()
    box.recipients.clear()
    yield Duty(box, tmp_path)
    box.answer = "250 OK"


def test_what_begins_together_is_told_together_and_once(duty: Duty) -> None:
    duty.firing = {("DiskLow", "media"): Urgency.URGENT}
    assert duty.after(15) == []
    duty.firing["DepartmentReadsNothing", "CGJ"] = Urgency.OPEN
    assert duty.after(3600) == ["【桥头】需要处理：磁盘快满了，另有1件"]
    assert set(duty.box.recipients) == set(PEOPLE.split(", "))
    text = duty.box.letters[0].get_content()
    for part in (
        "城市管理局，07-01 16:00起",
        "City management, since 07-01 16:00",
        "处置手册：docs/runbook/disk-full.zh-CN.md",
        "Runbook: docs/runbook/disk-full.md",
        "https://qiaotou.example/desk/",
    ):
        assert part in text


def test_what_is_over_is_told_once_unless_it_comes_back_at_once(duty: Duty) -> None:
    alert = {("ProcessDown", "intake"): Urgency.URGENT}
    duty.firing = dict(alert)
    assert len(duty.after(60)) == 1
    duty.firing = {}
    assert duty.after(60) == []
    duty.firing = dict(alert)
    assert duty.after(600) == []
    duty.firing = {}
    assert duty.after(600) == ["【桥头】已恢复：有程序没有响应"]


def test_what_is_only_to_be_watched_is_not_told(duty: Duty) -> None:
    duty.firing = {("ProcessDown", "intake"): Urgency.EARLY}
    assert duty.after(600) == []


def test_a_new_process_tells_nothing_again(duty: Duty) -> None:
    """Seen failing: with what fires instead of what holds."""
    told = ("DepartmentDoesNotTakeItsOrders", "CGJ")
    duty.firing = {told: Urgency.OPEN}
    assert len(duty.after(60)) == 1
    assert json.loads(duty.record.read_text()) == [list(told)]
    duty.restart()
    # It holds, but only after four hours does the new process know that it lasts.
    duty.firing = {told: Urgency.EARLY}
    assert duty.after(600) == []
    duty.firing = {told: Urgency.OPEN}
    assert duty.after(600) == []


def test_an_email_that_fails_is_tried_again_and_seen_on_the_page(duty: Duty) -> None:
    duty.box.answer = "451 try later"
    duty.firing = {("NoOffsiteBackup", ""): Urgency.OPEN}
    assert duty.after(60) == []
    assert [each.value for each in duty.mailer.samples()] == [True]
    duty.firing["AlertsNotMailed", ""] = Urgency.OPEN
    duty.box.answer = "250 OK"
    assert duty.after(900) == ["【桥头】需要处理：还没有存在别的机器上的备份"]
    assert [each.value for each in duty.mailer.samples()] == [False]


def test_a_mail_server_that_answers_again_is_noticed_though_nothing_is_left_to_tell(duty: Duty) -> None:
    duty.box.answer = "451 try later"
    duty.firing = {("NoOffsiteBackup", ""): Urgency.OPEN}
    duty.after(60)
    duty.firing = {}
    assert duty.after(900) == []
    assert [each.value for each in duty.mailer.samples()] == [False]


def test_each_email_has_an_id_of_its_own(duty: Duty) -> None:
    for _ in range(2):
        duty.firing = {("NoOffsiteBackup", ""): Urgency.OPEN}
        duty.after(60)
        duty.firing = {}
        duty.after(600)
    assert len({letter["Message-ID"] for letter in duty.box.letters}) == 4


@pytest.mark.parametrize(
    "given",
    [{ALERTS_TO: "duty"}, {ALERTS_TO: PEOPLE}, {ALERTS_TO: PEOPLE, "QIAOTOU_MAIL_FROM": "a@b.example"}],
)
def test_incomplete_settings_are_refused(given: dict[str, str]) -> None:
    with pytest.raises(InvalidMailSettingsError):
        read_alert_mail_settings(given)


def test_departments_are_called_by_their_names_if_the_gateway_answers() -> None:
    item = DepartmentView(code="CGJ", name_zh="城市管理局", name_en="City management", former="")
    body = msgspec.json.encode(Departments(items=(item,)))
    with closing(Answers(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%b" % (len(body), body))) as server:
        assert fetch_department_names(f"127.0.0.1:{server.port}") == NAMES
    assert fetch_department_names(f"127.0.0.1:{server.port}") == {}


def test_nobody_is_told_unless_there_is_an_address(duty: Duty) -> None:
    assert read_alert_mail_settings(duty.box.variables()) is None

"""Who may take a step of a hearing is what its table says, and nothing else."""

from typing import Any

import pytest

from chassis.principal import Principal
from contracts.governance.commands import hearings as asks
from contracts.governance.commands.hearings import PlainStep
from contracts.governance.views.hearings import Answered, Side
from contracts.governance.views.topics import TopicState
from services.governance.hearing.hearing import Opinion
from services.governance.hearing.lifecycle import HEARING, TABLE, Step
from services.governance.hearing.repository import Hearings, Registrations
from services.governance.topic.repository import Topics
from tests.support.roles import check_roles_count
from tests.unit.governance.builders import an_id
from tests.unit.governance.hearings import (
    IT,
    VALUE,
    a_hearing,
    drafting,
    moving,
    noticing,
    registering,
    somebody_registered,
)
from tests.unit.governance.in_memory import governance
from tests.unit.governance.neighbours import CLERK, COMMITTEE, NOW, a_topic

PERSON = somebody_registered("one")
OPINION = Opinion(id=an_id("opinion"), registration_id=PERSON.id, side=Side.FOR, text="赞成", recorded_at=NOW)
OF_PERSON = {**IT, "registration_id": PERSON.id}
COMMANDS: dict[Step, Any] = {
    Step.DRAFT: drafting(),
    Step.EDIT: asks.EditHearing(**IT, title="兴办幼儿园听证会", seats=5),
    Step.CORRECT_TITLE: asks.CorrectHearingTitle(**IT, title="改过的标题"),
    Step.CORRECT_VENUE: asks.CorrectHearingVenue(**IT, venue="二楼会议室"),
    Step.NOTICE: noticing(),
    Step.REGISTER: registering("another"),
    Step.WITHDRAW: asks.WithdrawRegistration(**OF_PERSON),
    Step.LOCK_SEATS: asks.LockSeats(**IT, public_value=VALUE),
    Step.CHECK_IN: asks.CheckIn(**IT, code=PERSON.code),
    Step.UNDO_CHECK_IN: asks.UndoCheckIn(**OF_PERSON),
    Step.ASK_FLOOR: asks.AskFloor(**OF_PERSON),
    Step.GIVE_FLOOR: asks.GiveFloor(**OF_PERSON),
    Step.SUBMIT_EVIDENCE: asks.SubmitEvidence(**IT, evidence=()),
    Step.RECORD_OPINION: asks.RecordOpinion(**OF_PERSON, opinion_id=an_id("new"), text="反对"),
    Step.CORRECT_OPINION: asks.CorrectOpinion(**IT, opinion_id=OPINION.id, text="反对"),
    Step.WRITE_MINUTES: asks.WriteMinutes(**IT, text="听证会笔录"),
    Step.SIGN_MINUTES: asks.SignMinutes(**OF_PERSON, signs=True),
    Step.ANSWER_OPINION: asks.AnswerOpinion(
        **IT, opinion_id=OPINION.id, answer=Answered.NO, reason="理由如下"
    ),
    Step.PUBLISH_REPORT: asks.PublishReport(**IT, text="听证报告"),
    Step.DISPATCH: asks.DispatchHearing(**IT, actions=()),
    Step.RECORD_FOLLOW_UP: asks.RecordFollowUp(**IT, text="已落实"),
}


@pytest.mark.parametrize("row", TABLE, ids=lambda row: f"{row.source}-{row.step}")
def test_the_table_says_who_takes_a_step(row: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    command = COMMANDS.get(row.step) or moving(PlainStep(row.step), "事出有因")
    known = (
        []
        if row.source is None
        else [a_hearing(row.source, opinions=(OPINION,), automatic=row.step is Step.ADJOURN)]
    )

    def attempt(principal: Principal) -> None:
        tables = {Hearings: known, Registrations: [PERSON], Topics: [a_topic(TopicState.ADMITTED)]}
        governance(tables).carry_out(command, principal, now=NOW)

    check_roles_count(
        monkeypatch, HEARING, row, attempt, CLERK if row.step in (Step.REGISTER, Step.WITHDRAW) else COMMITTEE
    )

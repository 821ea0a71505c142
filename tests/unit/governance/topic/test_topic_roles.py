"""Who may take a step of a topic is what its table says, and nothing else."""

from datetime import timedelta
from typing import Any

import msgspec
import pytest

from chassis.principal import Principal
from contracts.governance.commands.assemblies import MoveAssembly, PlainAssemblyStep
from contracts.governance.commands.hearings import PublishReport
from contracts.governance.commands.topics import (
    CorrectTopicTitle,
    DeclineTopic,
    RetractSupport,
    SupportTopic,
    WithdrawTopic,
)
from contracts.governance.views.assemblies import AssemblyState
from contracts.governance.views.hearings import HearingState
from services.governance.assembly.repository import Assemblies
from services.governance.hearing.repository import Hearings
from services.governance.topic.lifecycle import TABLE, TOPIC, Step
from services.governance.topic.repository import Supports, Topics
from services.governance.topic.topic import Support
from tests.support.roles import check_roles_count
from tests.unit.governance.assembly.test_assemblies import published
from tests.unit.governance.builders import an_id
from tests.unit.governance.hearings import IT as OF_HEARING
from tests.unit.governance.hearings import a_hearing
from tests.unit.governance.in_memory import governance
from tests.unit.governance.neighbours import COMMITTEE, NOW, RESIDENT, WHY, a_topic, admitting, raising

IT: dict[str, Any] = {"command_id": an_id("step"), "topic_id": an_id("topic")}
HEARING = a_hearing(HearingState.MINUTES_SIGNED)
(POINT,) = published().agenda
ASSEMBLY = msgspec.structs.replace(
    published(), agenda=(msgspec.structs.replace(POINT, topic_id=an_id("topic")),)
)
CERTIFY = MoveAssembly(command_id=an_id("certify"), assembly_id=ASSEMBLY.id, step=PlainAssemblyStep.CERTIFY)
STEPS: dict[Step, tuple[Principal, Any]] = {
    Step.RAISE: (RESIDENT, raising()),
    Step.SUPPORT: (RESIDENT, SupportTopic(**IT)),
    Step.RETRACT: (RESIDENT, RetractSupport(**IT)),
    Step.WITHDRAW: (RESIDENT, WithdrawTopic(**IT)),
    Step.ADMIT: (COMMITTEE, admitting()),
    Step.CORRECT_TITLE: (COMMITTEE, CorrectTopicTitle(**IT, title="改过的标题")),
    Step.DECLINE: (COMMITTEE, DeclineTopic(**IT, reason=WHY)),
    Step.HEAR: (COMMITTEE, PublishReport(**OF_HEARING, text="听证报告")),
    Step.DECIDE: (COMMITTEE, CERTIFY),
}


@pytest.mark.parametrize("row", TABLE, ids=lambda row: f"{row.source}-{row.step}")
def test_the_table_says_who_takes_a_step(row: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    usual, command = STEPS[row.step]
    heard = {"hearing_id": an_id("hearing")} if row.step is Step.DECIDE else {}

    def attempt(principal: Principal) -> None:
        topics = [] if row.source is None else [a_topic(row.source, **heard)]
        service = governance({Topics: topics, Hearings: [HEARING], Assemblies: [ASSEMBLY]})
        if row.step is Step.RETRACT:
            signature = Support(topic_id=an_id("topic"), account_id=an_id("resident"), at=NOW)
            service.tables[Supports][an_id("topic"), an_id("resident")] = signature
        service.carry_out(command, principal, now=NOW + timedelta(days=60))

    assert ASSEMBLY.state is AssemblyState.PUBLISHED
    check_roles_count(monkeypatch, TOPIC, row, attempt, usual)

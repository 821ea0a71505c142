"""Disputes that the community records, mediates and follows up."""

from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

import pytest

from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import NotFound
from contracts.dispatch.events import WorkOrderOffered, WorkOrderSigned
from contracts.intake.commands.mediation import OpenMediation, RecordDispute, RecordMediationMeeting
from contracts.intake.commands.proceedings import ConcludeCase, FollowUpCase
from contracts.intake.proceeding_queries import GetProceeding
from contracts.intake.queries import GetCase
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.mediation import PartyConsent
from contracts.procedures import Finding
from contracts.vocabulary import Kind, Role, Urgency
from services.intake.case.queries.cases import get_case
from services.intake.case.store.reads import load_timeline
from services.intake.proceedings.handlers import get_proceeding
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    NEIGHBOUR,
    RESIDENT,
    WORKER,
    a_completion,
    an_order,
    categories,
    code_of,
    receipt,
    somebody,
)
from tests.integration.intake.running import Intake
from tests.support.traits import redefine

DIRECTOR = somebody("committee", community="c01")
PARTIES = (RESIDENT.account, NEIGHBOUR.account)
TERMS = "楼上一周内修好防水。"
AGREEMENT = {"finding": Finding.AGREED_IN_WRITING, "text": TERMS}


@pytest.fixture(autouse=True)
def _categories(intake: Intake) -> None:
    _, lamp = next(categories())
    dispute = redefine(lamp, code="0602", kind=Kind.DISPUTE, urgency=Urgency.MEDIATION, department="SFJ")
    violence = redefine(lamp, code="0590", kind=Kind.EVENT, urgency=Urgency.URGENT, department="GAF")
    intake.tell("registry", ("category:0602", dispute), ("category:0590", violence))


def recorded(intake: Intake, by: Principal, **fields: Any) -> CaseReceipt:
    given = {
        "text": "楼上漏水，两家争吵。",
        "violence": False,
        "parties": PARTIES,
        "category": "0602",
    } | fields
    command = RecordDispute(
        command_id=uuid4(), case_id=uuid4(), grid="c01-g01", occurred_at=datetime.now(UTC), **given
    )
    return receipt(*intake.ask((command, by)))


def take(intake: Intake, case: CaseReceipt, by: Principal, kind: Any, **fields: Any) -> Any:
    return intake.ask((kind(command_id=uuid4(), case_id=case.case_id, **fields), by))[0]


def record_for(intake: Intake, case: CaseReceipt, reader: Principal) -> Any:
    return get_proceeding(intake.database, reader, GetProceeding(case_id=case.case_id)).proceeding


def consents(*, agree: bool = True) -> tuple[PartyConsent, ...]:
    return PartyConsent(person_id=PARTIES[0], agrees=True), PartyConsent(person_id=PARTIES[1], agrees=agree)


def test_a_quarrel_settled_at_the_door_has_no_order_and_waits_for_a_colleague(intake: Intake) -> None:
    day = to_local_day(datetime.now(UTC)) + timedelta(days=20)
    case = recorded(intake, WORKER, terms=TERMS, follow_up_on=day)
    assert [each.type.split(".")[2] for each in intake.emitted(case.case_id)] == [
        "reported",
        "answered",
        "parties_informed",
    ]
    view = get_case(intake.database, CLERK, GetCase(case_id=case.case_id))
    assert (view.lead, view.waits_for, to_local_day(view.due_at)) == ("COM", "clerk", day)
    assert receipt(take(intake, case, CLERK, FollowUpCase, holds=True, score=5)).state == "closed"
    assert record_for(intake, case, WORKER).mediation.kept is True


def test_an_agreement_needs_consent_and_its_mediator_does_not_follow_it_up(intake: Intake) -> None:
    case, order_id = recorded(intake, CLERK), uuid4()
    intake.tell(
        "dispatch",
        *(an_order(each, case, order_id, department="COM") for each in (WorkOrderOffered, WorkOrderSigned)),
    )
    opening = {"violence": False, "mediator_id": CLERK.account, "mediator_roles": (Role.CLERK,)}
    stranger = somebody("clerk", community="c02")
    assert code_of(take(intake, case, stranger, OpenMediation, parties=consents(), **opening)) == "not_found"
    for agree in (False, True):
        assert code_of(take(intake, case, DIRECTOR, ConcludeCase, **AGREEMENT)) == "invalid"
        receipt(take(intake, case, DIRECTOR, OpenMediation, parties=consents(agree=agree), **opening))
    receipt(take(intake, case, DIRECTOR, ConcludeCase, **AGREEMENT))
    assert record_for(intake, case, RESIDENT).conclusion is None
    intake.tell("dispatch", a_completion(case, order_id, department="COM"))
    assert record_for(intake, case, RESIDENT).conclusion.finding is Finding.AGREED_IN_WRITING
    assert record_for(intake, case, WORKER).persons == ()
    assert code_of(take(intake, case, CLERK, FollowUpCase, holds=True)) == "handler_may_not_check"
    assert receipt(take(intake, case, DISPATCHER, FollowUpCase, holds=False, text="没有修")).cycle == 2
    assert record_for(intake, case, CLERK).mediation.kept is False


def test_the_committee_records_an_agreement_which_stays_on_record_when_broken(intake: Intake) -> None:
    case = recorded(intake, DIRECTOR, terms=TERMS)
    receipt(take(intake, case, CLERK, FollowUpCase, holds=False, text="没有修"))
    for reader, terms in ((DIRECTOR, TERMS), (RESIDENT, TERMS), (WORKER, "")):
        view = get_proceeding(intake.database, reader, GetProceeding(case_id=case.case_id))
        assert (view.proceeding.conclusion, view.broken_terms) == (None, terms)


def test_violence_goes_to_the_police_once_and_unknown_to_the_parties(intake: Intake) -> None:
    case = recorded(intake, CLERK, violence=True, terms=TERMS)
    assert case.state == "classified"
    receipt(take(intake, case, CLERK, OpenMediation, parties=consents(), violence=True))
    ((police_id,),) = intake.rows("SELECT case_id FROM cases WHERE lead = 'GAF'")
    police = somebody("department", department="GAF")
    assert "暴力" in get_case(intake.database, police, GetCase(case_id=police_id)).text
    assert [record_for(intake, case, each).mediation.violence for each in (CLERK, RESIDENT)] == [True, False]
    with pytest.raises(NotFound):
        get_case(intake.database, RESIDENT, GetCase(case_id=police_id))


def test_a_danger_at_the_door_or_in_a_meeting_wakes_the_centre(intake: Intake) -> None:
    threat = "他拿着刀说要杀人"
    assert recorded(intake, WORKER, text=threat, terms=TERMS).state == "reported"
    case = recorded(intake, WORKER)
    receipt(take(intake, case, CLERK, OpenMediation, parties=consents(), violence=False))
    receipt(
        take(intake, case, CLERK, RecordMediationMeeting, on=to_local_day(datetime.now(UTC)), text=threat)
    )
    assert len(intake.rows("SELECT case_id FROM cases WHERE danger_due_at IS NOT NULL")) == 2


def test_violence_can_come_up_with_the_outcome(intake: Intake) -> None:
    case = recorded(intake, CLERK, terms=TERMS)
    for _ in range(2):
        receipt(take(intake, case, CLERK, ConcludeCase, violence=True, **AGREEMENT))
    assert len(intake.rows("SELECT case_id FROM cases WHERE lead = 'GAF'")) == 1


def test_an_account_of_violence_is_kept_out_of_the_dispute(intake: Intake) -> None:
    case, account = recorded(intake, WORKER, terms=TERMS), "她说昨晚被推倒了"
    receipt(take(intake, case, CLERK, FollowUpCase, holds=False, text=account, violence=True))
    today = to_local_day(datetime.now(UTC))
    receipt(take(intake, case, CLERK, RecordMediationMeeting, on=today, text=account, violence=True))
    with intake.database.reading() as connection:
        assert account not in str(load_timeline(connection, case.case_id))
    assert [account in text for (text,) in intake.rows("SELECT text FROM cases WHERE lead = 'GAF'")] == [
        True,
        True,
    ]


def test_a_dispute_without_a_category_waits_for_the_centre(intake: Intake) -> None:
    case = recorded(intake, CLERK, category=None)
    assert case.state == "reported"
    assert get_case(intake.database, DISPATCHER, GetCase(case_id=case.case_id)).category is None

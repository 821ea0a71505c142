"""One fixed instance of what each service answers about a person's own data."""

from datetime import date

from contracts.governance.views.privacy import OwnStatement, OwnStatements, OwnVote, OwnVotes
from contracts.intake.views.cases import JoinedReport, ListedReport, OwnReports
from contracts.registry.views.people import CorrectionView, EarlierValue, Relation, RevealView, UnitUse
from contracts.registry.views.privacy import (
    DataRequestState,
    DataRequestView,
    DataWish,
    HomeNote,
    HomeOfPerson,
    PersonDetails,
    PersonRecord,
    PropertyOfPerson,
)
from contracts.vocabulary import Name
from tests.contract.samples.common import (
    AT,
    CASE,
    DAY,
    ENTITLEMENT,
    LATER,
    MASTER,
    NUMBER,
    ORDER,
    PERSON,
    VOTE,
    WORKER,
)

_HOME = Name(zh="四矿小区1号楼1单元101", en="Sikuang 1-1-101")
RECORD = PersonRecord(
    person=PersonDetails(
        name="王小花",
        birthday=date(1970, 1, 1),
        id_number="990303197001010012",
        phone="19900000001",
        address="桥头街9号",
        died_on=None,
    ),
    homes=(
        HomeOfPerson(
            household="c02-g01-s01-d1-h101", address=_HOME, relation=Relation.HEAD, since=DAY, until=None
        ),
    ),
    property=(
        PropertyOfPerson(
            code="c02-g01-s01-d1-h101",
            address=_HOME,
            use=UnitUse.DWELLING,
            area_hundredths_m2=8_850,
            since=DAY,
            until=None,
        ),
    ),
    corrections=(
        CorrectionView(
            at=AT,
            corrected_by=str(WORKER),
            reason="与身份证核对，姓名写错",
            earlier=(EarlierValue(field="name", value="王晓花"),),
        ),
    ),
    seen_by=(
        RevealView(
            at=AT,
            person_id=PERSON,
            revealed_to=str(WORKER),
            fields=("phone",),
            reason="电话回访, 核实漏水情况",
            name="段南沟社区服务中心",
        ),
    ),
    notes=(HomeNote(at=AT, text="膝盖不好，下楼买药不方便。"),),
    requests=(
        DataRequestView(
            request_id=ORDER,
            kind=DataWish.CORRECTION,
            state=DataRequestState.DONE,
            text="我的名字是王小花",
            asked_at=AT,
            answer="已更正",
            answered_at=LATER,
        ),
    ),
)
REPORTS = OwnReports(
    items=(ListedReport(case_id=CASE, state="closed"),),
    joined=(JoinedReport(case_id=MASTER, number=NUMBER, since=AT),),
    next_cursor="WzFd",
)
STATEMENTS = OwnStatements(
    items=(OwnStatement(kind="opinion", about=VOTE, title="更换电梯", text="先修<b>再换</b>", at=AT),)
)
VOTES = OwnVotes(
    items=(
        OwnVote(
            vote_id=VOTE,
            title="是否更换电梯",
            community="c02",
            mode="open",
            state="certified",
            opens_at=AT,
            closes_at=LATER,
            entitlement_id=ENTITLEMENT,
            used=True,
            choice=("同意",),
        ),
    )
)

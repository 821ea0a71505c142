"""Sample messages about a community's report."""

from datetime import date

from contracts.governance.views import community_reports as views
from contracts.governance.views.funds import Fund, FundStatement
from contracts.registry.views.community import CareCounts
from contracts.vocabulary import Name
from tests.contract.samples.common import AT, LATER, an_id

_ID, _SINCE, _UNTIL, _MONEY = an_id(71), date(2012, 7, 1), date(2012, 10, 1), views.ReportSubject.MONEY
_LINE = views.ReportLine(label=Name(zh="收入", en="Received"), value=Name(zh="7.00", en="7.00"))
CONTENT = views.ReportContent(
    title=Name(zh="居务报告", en="Report"),
    first_day=_SINCE,
    last_day=date(2012, 9, 30),
    sections=(
        views.ReportSection(
            subject=_MONEY, title=Name(zh="经费", en="Money"), lines=(_LINE,), text="活动室换了灯。"
        ),
    ),
)
REPORT = views.CommunityReport(
    report_id=_ID,
    community="c02",
    covers=("c02",),
    year=2012,
    quarter=3,
    content=CONTENT,
    posted_at=AT,
    posted_until=LATER,
)
SUMMARY = views.CivicSummary(
    since=_SINCE,
    until=_UNTIL,
    texts={_MONEY: "活动室换了灯。"},
    counts={"consultations": 2, "hearings": 1, "work_decided": 3, "work_done": 2},
    decisions=(views.ReportedDecision(kind="vote", title="加装电梯", state="certified"),),
    funds=(
        FundStatement(
            fund=Fund.WORK,
            opening_fen=100,
            received_fen=700,
            paid_fen=250,
            transferred_fen=0,
            closing_fen=550,
        ),
    ),
)
CARE = CareCounts(visits=40, promises=4, errands=None, help=0)

"""Sample messages about reorganisations, money, agreements and Party work."""

from contracts.governance.views import funds
from contracts.registry import events as registry
from contracts.registry.views import agreements, party
from contracts.registry.views import organisation as asks
from contracts.registry.views import organisation as views
from contracts.registry.views.community import CommunityFigure, PremisesUse
from contracts.registry.views.rounds import CommitmentState
from contracts.vocabulary import Name
from tests.contract.samples.common import DAY, MASTER, ORDER, WORKER

_NAME, _NAMES = Name(zh="桥头社区", en="Qiaotou"), {"name_zh": "桥头社区", "name_en": "Qiaotou"}
_PLAN = asks.ReorganisationPlan(
    founded=(asks.Founding(code="c01", **_NAMES),),
    moved=(asks.Moving(place="c01-g01", to="c01"),),
    renamed=(asks.Renaming(place="c02", **_NAMES),),
    ended=(asks.Ending(place="o01", heir="c01"),),
    staff=(asks.StaffMove(account_id=WORKER, community="c01", secretary=True),),
    premises=(asks.PremisesMove(listing_id=ORDER, community="c01", use=PremisesUse.ACTIVITY),),
    pooled=True,
)
_TITLED = {"title": "七个社区整合为五个", "effective_on": DAY}
_IN_FORCE = registry.ReorganisationInForce(
    reorganisation_id=MASTER,
    on=DAY,
    founded=("c01",),
    ended=(registry.Succession(community="o01", heir="c01"),),
    grids=(
        registry.GridChange(
            grid="c01-g01", successor="c01-g01", community_before="o01", community_after="c01"
        ),
    ),
    shares=(registry.FundShare(giver="o01", taker="c01", parts=1),),
    without_representatives=("c01",),
    undoes=ORDER,
)
_ELECTION = {"community": "c01", "body": asks.ElectedBody.COMMITTEE, "elected_on": DAY, "document": "报告单"}
_HANDED = {"place": "o01", "kind": asks.HandoverKind.SEAL, "giver": "原主任", "taker": "新主任", "day": DAY}
_MONEY = {"amount_fen": 50_000, "document": "记字第1号"}
_PAID = {"fund": funds.Fund.TASK, "purpose": "印宣传单", "payee": "文印店", "to_person": False, **_MONEY}
_TERM = {"unit": "第一小学", "contact": "校办公室", "starts_on": DAY, "ends_on": DAY, "part_time_seat": True}
_PLEDGE = {"about": "开放操场", "due_on": DAY}
_OFFERED = {"offer": "会修电器", "reach": "周末", "home": "SFJ", "certificate": "0001", "as_volunteer": True}
_SERVED = {"day": DAY, "what": "修电扇", "minutes": 90}

EVENTS = (_IN_FORCE, registry.RepresentativesElected(reorganisation_id=MASTER, community="c01"))

_STATE = asks.ReorganisationState.IN_FORCE
_SUMMARY = {
    "reorganisation_id": MASTER,
    "state": _STATE,
    "in_force_on": DAY,
    "handover_open": 6,
    "handover_overdue": 0,
    **_TITLED,
}
_SIZE = views.UnitSize(
    grids=10, households=3050, staff=20, area_hundredths_m2=72_000, activity_hundredths_m2=60_000
)
_WAY = {"before": "o01", "after": "c01"}
_ROOMS = {"area_hundredths_m2": 12_000, "use_before": PremisesUse.OFFICE, "use_after": PremisesUse.CENTRE}
_VIEW = views.ReorganisationView(
    undoes=None,
    consulted_until=DAY,
    document="批复",
    opinions="赞成",
    reason=None,
    effects=views.Effects(
        units=(
            views.UnitChange(
                code="c01", name=_NAME, street_office=False, before=None, after=_SIZE, successors=()
            ),
        ),
        places=(views.PlaceMove(code="c01-g01", name=_NAME, **_WAY),),
        premises=(views.PremisesChange(listing_id=ORDER, name="办公用房", **_ROOMS, **_WAY),),
        staff_to_district=5,
    ),
    elections=(views.ElectionRecord(**_ELECTION),),
    **_SUMMARY,
)
_BRANCH = views.BranchView(unit_id=MASTER, name="第一支部", places=("c01-g01",))
_UNIT = views.ChartUnit(
    code="c01",
    name=_NAME,
    street_office=False,
    secretary="书记",
    grids=10,
    committee_members=5,
    centre_staff=9,
    grid_workers=10,
    centre_hundredths_m2=12_000,
    has_representatives=False,
    closing=(_NAME,),
    ends_on=DAY,
    branches=(_BRANCH,),
    coverage=(CommunityFigure(name="grids_with_branch", numerator=1, denominator=10),),
)
_OFFER_VIEW = party.OfferView(
    offer_id=MASTER,
    name="王小花",
    state=party.OfferState.ACTIVE,
    community="c01",
    services=(party.PartyService(**_SERVED),),
    **_OFFERED,
)
_RUNNING = {"agreement_id": MASTER, "state": agreements.AgreementState.RUNNING}
_OWED = agreements.PledgeView(
    commitment_id=ORDER, state=CommitmentState.OPEN, late=True, reason=None, **_PLEDGE
)
_MEMBER = {"account_id": WORKER, "name": "网格员", "grid": "c01-g01", "secretary": False}
REGISTRY_ANSWERS = (
    asks.ReorganisationReceipt(reorganisation_id=MASTER, state=_STATE, version=5),
    views.Reorganisations(items=(views.ReorganisationSummary(**_SUMMARY),)),
    _VIEW,
    views.ReorganisationFile(
        version=5,
        public=_VIEW,
        plan=_PLAN,
        obstacle=views.Obstacle(item="o01", why=_NAME),
        staff=(views.StaffChange(**_MEMBER, **_WAY),),
        handover=(views.HandoverItem(heir="c01", **_HANDED),),
        handover_due_on=DAY,
        steps=("sign_handover",),
    ),
    views.PlannedEvent(event=_IN_FORCE),
    views.Reorganised(count=1, inherited={"c01": ("o01",)}),
    views.StaffList(items=(views.MemberOfStaff(community="c01", department=None, **_MEMBER),)),
    views.PlaceHistory(
        code="c01",
        items=(
            views.Period(
                since=DAY, until=None, community="c01", community_name=_NAME, grid=None, grid_name=None
            ),
        ),
    ),
    views.Chart(district=_NAME, items=(_UNIT,)),
    agreements.AgreementReceipt(**_RUNNING),
    agreements.Agreements(
        community="c01",
        kept=0,
        due=1,
        items=(agreements.AgreementView(days_left=60, reason=None, pledges=(_OWED,), **_RUNNING, **_TERM),),
    ),
    party.PartyReceipt(day=DAY),
    party.Offers(homes=("SFJ",), items=(_OFFER_VIEW,)),
    party.PartyWork(
        organisation="c01", is_community=True, branches=(_BRANCH,), groups=(), used=1, offers=(_OFFER_VIEW,)
    ),
)
_TASK = {"task_id": ORDER, "department": "SFJ", "text": "调解", "funding_fen": 50_000, "funding_on": DAY}
_LINE = {"entry_id": MASTER, "day": DAY, "kind": funds.EntryKind.SPENDING, "other": None, "reverses": None}
GOVERNANCE_ANSWERS = (
    funds.LedgerReceipt(entry_id=MASTER),
    funds.Accounts(
        community="c01",
        year=2026,
        budget_fen=11_000_000,
        party_fen=3_300_000,
        due_fen=50_000,
        on_time_fen=20_000,
        funds=(
            funds.FundStatement(
                fund=funds.Fund.WORK,
                opening_fen=1,
                received_fen=5,
                paid_fen=2,
                transferred_fen=0,
                closing_fen=4,
            ),
        ),
        tasks=(funds.TaskMoney(arrived_fen=20_000, left_fen=0, late=True, paused=True, **_TASK),),
        items=(funds.LedgerLine(is_reversed=False, **_LINE, **_PAID),),
        next_cursor=None,
    ),
    funds.Balances(
        year=2026,
        received_fen=5,
        paid_fen=1,
        items=(funds.Balance(community="c01", budget_fen=5, balance_fen=4),),
    ),
    funds.CivicEffects(
        funds=(funds.FundsChange(community="o01", before_fen=5, after_fen=0),),
        under_way=(funds.UnderWay(kind="vote", about=ORDER, title="幼儿园", community="o01", heir="c01"),),
    ),
)

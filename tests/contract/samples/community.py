"""One fixed instance of each message about watches, volunteers and the directory."""

from contracts.registry import events as registry
from contracts.registry.commands import volunteers
from contracts.registry.commands.community import CountContact, RemoveListing, SaveListing, SaveOffice
from contracts.registry.commands.watches import AgreeWatch, LeaveWatch, ReportAway, SeeWell
from contracts.registry.queries import rounds as asked
from contracts.registry.views import community, rounds, watches
from contracts.registry.views.volunteers import (
    Certificate,
    HelpView,
    ServiceLine,
    TeamReceipt,
    TeamView,
    Volunteering,
)
from contracts.vocabulary import Name
from tests.contract.samples.common import (
    AT,
    CASE,
    COMMAND,
    DAY,
    MASTER,
    ORDER,
    PERSON,
    POINT,
    RESIDENT,
    WORKER,
)

_HOME, _NAME = "c02-g01-s01-d1-h101", Name(zh="四矿小区1号楼1单元", en="Sikuang 1-1")
_STEP = {"command_id": COMMAND, "commitment_id": ORDER}
_WATCH = {"commitment_id": ORDER, "community": "c02", "grid": "c02-g01", "at": AT}
_KIND, _STATE = community.FacilityKind.PHARMACY, rounds.CommitmentState
_ENTRY = {
    "listing_id": MASTER,
    "name": "便民药店",
    "facility": community.Facility(kind=_KIND, point=POINT, hours="8:00-21:00", step_free=True),
    "premises": community.Premises(
        use=community.PremisesUse.ACTIVITY,
        area_hundredths_m2=12000,
        tenure=community.Tenure.LENT,
        step_free=True,
    ),
    "provider": community.Provider(credit_code="91350100M000100Y43", services="保洁", phone="12000000000"),
}
_LISTING = community.Listing(community="c02", checked_on=DAY, **_ENTRY)
_REACHED = {"number": "010-12345678", "hours": "8:30-17:30", "location": "3号楼一层"}
_OFFICE = community.PublicOffice(code="c02", name=_NAME, workers=("网格员",), **_REACHED)
_DWELLER = rounds.Dweller(person_id=PERSON, name="王*", age=81)
_CARD = rounds.ServiceCard(code="5f2c", doorway=_NAME, building="c02-g01-s01", workers=("网格员",))

EVENTS = (
    registry.WatchMissed(neighbours=(RESIDENT,), **_WATCH),
    registry.WatchWorkerCalled(**_WATCH),
    registry.WatchChanged(change=registry.WatchChange.ENDED, by=PERSON, helpers=(RESIDENT,), **_WATCH),
    registry.CareChanged(
        news=registry.CareNews.ARRIVED,
        about=CASE,
        community=_WATCH["community"],
        grid=_WATCH["grid"],
        persons=(WORKER,),
        at=_WATCH["at"],
    ),
    registry.WatchEscalated(case_id=CASE, **_WATCH),
    registry.WatchAlarmUpdated(case_id=CASE, news=registry.AlarmNews.SEEN_WELL, **_WATCH),
)
COMMANDS = (
    AgreeWatch(
        person_id=PERSON,
        neighbours=(RESIDENT, WORKER),
        weekdays=(1, 4),
        hour=9,
        about="敲门",
        signed=True,
        kin_phone="12000000000",
        **_STEP,
    ),
    SeeWell(done_at=AT, **_STEP),
    ReportAway(until=DAY, **_STEP),
    LeaveWatch(**_STEP),
    volunteers.FoundTeam(command_id=COMMAND, team_id=MASTER, name="助老服务队"),
    volunteers.JoinTeam(command_id=COMMAND, team_id=MASTER, joins=False, person_id=PERSON),
    volunteers.AcceptMember(command_id=COMMAND, team_id=MASTER, person_id=PERSON),
    volunteers.NameLeader(command_id=COMMAND, team_id=MASTER, person_id=PERSON),
    volunteers.AskForHelp(about="想请人理发", on=DAY, place=_HOME, **_STEP),
    volunteers.OfferTask(team_id=MASTER, task="上门理发", **_STEP),
    volunteers.JoinTask(joins=False, person_id=PERSON, **_STEP),
    volunteers.RecordHours(given=(volunteers.TimeGiven(person_id=PERSON, minutes=90),), **_STEP),
    SaveListing(command_id=COMMAND, replaces=ORDER, **_ENTRY),
    RemoveListing(command_id=COMMAND, listing_id=MASTER, reason="已停业"),
    SaveOffice(command_id=COMMAND, code="c02", **_REACHED),
    CountContact(command_id=COMMAND, settled=True),
)
QUERIES = (
    asked.GetHomeLedger(household=_HOME),
    asked.GetGridLedger(),
    asked.ListServiceCards(),
    asked.GetServiceCard(code="5f2c"),
    asked.ListWatches(household=_HOME, case_id=CASE, has_order=True, is_case_open=True),
    asked.RevealWatchContacts(commitment_id=ORDER, case_id=CASE, has_order=True, is_case_open=True),
    asked.GetVolunteering(),
    asked.GetCertificate(person_id=PERSON),
    asked.GetDirectory(),
    asked.GetOffices(code="c02"),
    asked.GetCommunityLife(code="c02"),
)
_WATCHED = watches.WatchView(
    commitment_id=ORDER,
    state=_STATE.ESCALATED,
    address=_NAME,
    about="敲门",
    expected_at=AT,
    away_until=None,
    neighbours=2,
    case_id=CASE,
)
_ENDED = watches.EndedWatch(
    commitment_id=MASTER, address=_NAME, ended_at=AT, ending=watches.WatchEnding.BY_STAFF, reason="住进养老院"
)
_TASK = HelpView(
    commitment_id=ORDER,
    state=_STATE.OFFERED,
    about="上门理发",
    on=DAY,
    address=_NAME,
    team_id=MASTER,
    own=False,
    joined=True,
    volunteers=(_DWELLER,),
)
ANSWERS = (
    rounds.HomeLedger(items=(_DWELLER,)),
    rounds.GridLedger(households={_HOME: (_DWELLER,)}),
    _CARD,
    rounds.ServiceCards(items=(_CARD,)),
    watches.WatchContacts(
        items=(watches.WatchContact(role=watches.WatchRole.PERSON, name="张三", phone="12000000000"),)
    ),
    watches.Watches(items=(_WATCHED,), ended=(_ENDED,)),
    TeamReceipt(team_id=MASTER),
    Volunteering(
        teams=(TeamView(team_id=MASTER, name="助老服务队", members=9, joined=True),),
        tasks=(_TASK,),
    ),
    Certificate(
        number="9F86D081884C",
        name="王小花",
        issued_on=DAY,
        lines=(ServiceLine(on=DAY, task="上门理发", minutes=90, issuer=_NAME),),
    ),
    community.ListingReceipt(listing_id=MASTER),
    community.OfficeReceipt(code="c02"),
    community.Offices(centre=_OFFICE, grids=(_OFFICE,)),
    community.ContactCounted(day=DAY),
    community.Directory(items=(_LISTING,)),
    community.CommunityLife(
        households=100,
        listings=(_LISTING,),
        coverage=(community.Coverage(kind=_KIND, households=50, too_far=("c02-g01-s01",)),),
        figures=(community.CommunityFigure(name="promises_kept", numerator=9, denominator=10),),
    ),
)

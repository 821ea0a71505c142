"""One fixed instance of every message about a committee's election and about ballot boxes."""

from datetime import date

from msgspec.structs import asdict

from contracts.changes import Departure
from contracts.governance import events
from contracts.governance.commands import boxes, votes
from contracts.governance.commands import committee_elections as commands
from contracts.governance.views import boxes as box_views
from contracts.governance.views import committee_elections as views
from contracts.governance.views.elections import NominatedBy, PostResult, PostSeats
from contracts.governance.views.votes import About
from contracts.registry.views.electors import PublishedPerson
from contracts.vocabulary import Evidence, MediaKind, Post
from tests.contract.samples.common import AT, COMMAND, HASH, an_id
from tests.contract.samples.elections import ELECTED

ELECTION, ROUND, ASSEMBLY, ENTITLEMENT = (an_id(number) for number in range(680, 684))
MEMBERS = (an_id(684), an_id(685), an_id(686))
WINNER = an_id(687)
DAY = date(2026, 4, 19)

_OF = {"command_id": COMMAND, "election_id": ELECTION}
_OF_ROUND = {"command_id": COMMAND, "vote_id": ROUND}
_POSTS = {"title": "第十二届居民委员会选举", "deputies": 1, "members": 3}
_FOUND = (PublishedPerson(person_id=WINNER, name="王秀兰", is_woman=True),)
_PAPERS = {"issued": 412, "returned": 410, "invalid": 3, "blank": 2}
_PHOTO = Evidence(media_id=an_id(688), sha256=HASH, kind=MediaKind.PHOTO)

COMMANDS = (
    commands.FormElectionCommittee(**_OF, community="c01", members=MEMBERS, assembly_id=ASSEMBLY),
    commands.ReplaceElectionCommittee(**_OF, members=MEMBERS, assembly_id=ASSEMBLY),
    commands.LeaveElectionCommittee(**_OF, person_id=MEMBERS[1], reason="本人参选。"),
    commands.DeclareRelatives(**_OF, person_id=MEMBERS[1], relatives=(WINNER,), found_persons=_FOUND),
    commands.CallElection(**_OF, **_POSTS, form="adults", day=DAY),
    commands.ChangePosts(**_OF, **_POSTS),
    commands.NominateCandidates(
        **_OF,
        candidates=(
            commands.Nomination(person_id=WINNER, post=Post.DIRECTOR, nominated_by=NominatedBy.PARTY),
        ),
        found_persons=_FOUND,
    ),
    commands.BeginNextRound(**_OF),
    commands.TakeOffice(**_OF),
    commands.CallOffElection(**_OF, reason="社区即将合并。"),
    votes.ComplainOfElection(**_OF_ROUND, objection_id=an_id(689), text="有人代填选票。"),
    boxes.PlanBoxes(
        **_OF_ROUND,
        boxes=(boxes.PlannedBox(name="服务中心", kind=box_views.BoxKind.POLLING_PLACE, places=("c01-g01",)),),
        found_entitlements=((ENTITLEMENT,),),
    ),
    boxes.EnterBoxTotals(
        **_OF_ROUND,
        **_PAPERS,
        box=1,
        votes=(boxes.OptionVotes(option="c01", votes=401),),
        write_ins=(boxes.WriteIn(post=Post.DIRECTOR, person_id=WINNER, votes=4),),
        evidence=(_PHOTO,),
        found_persons=_FOUND,
    ),
    boxes.AssignToMobileBox(**_OF_ROUND, entitlement_id=WINNER),
    boxes.MixBoxes(**_OF_ROUND, box=3, into=1),
    boxes.RecountBox(**_OF_ROUND, box=1, reason="漏计一叠。"),
    boxes.AnnounceResult(**_OF_ROUND),
)


_VIEW = views.ElectionView(
    election_id=ELECTION,
    community="c01",
    stage=views.ElectionStage.VOTING,
    formed_at=AT,
    assembly_id=ASSEMBLY,
    members=(views.PresidingMember(name="赵德明", is_chair=True),),
    is_by_election=False,
    rounds=(
        views.ElectionRound(vote_id=ROUND, title=_POSTS["title"], subject="election", state="published"),
    ),
    winners=(views.Winner(post=Post.DIRECTOR, name="王秀兰"),),
    warnings=(views.ElectionWarning.FEW_PRESIDING,),
    next_round="run_off",
    took_office_on=None,
    called_off_for=None,
    version=5,
)
_BOX = box_views.BoxView(
    number=1,
    name="服务中心",
    kind=box_views.BoxKind.POLLING_PLACE,
    places=(),
    listed=620,
    stage=box_views.BoxStage.SETTLED,
)
_FIGURES = box_views.SheetFigures(
    **_PAPERS,
    votes={"c01": 401},
    write_ins=(box_views.WriteInVotes(post="director", person_id=WINNER, name="王秀兰", votes=4),),
)

ANSWERS = (
    _VIEW,
    views.Elections(items=(_VIEW,)),
    views.ElectionDesk(
        **asdict(_VIEW),
        presides=True,
        is_chair=True,
        seats=(views.CommitteeSeat(person_id=MEMBERS[0], name="赵德明", is_chair=True),),
        candidates=(
            views.NamedCandidate(
                person_id=WINNER, name="王秀兰", post=Post.DIRECTOR, nominated_by="party", nominators=0
            ),
        ),
    ),
    views.VacatedSeat(post=Post.MEMBER, name="孙桂芳", cause=views.VacancyCause.DIED),
    views.Contender(person_id=WINNER, name="王秀兰", is_winner=True, departure=Departure.MOVED),
    views.ElectionReceipt(election_id=ELECTION, vote_id=ROUND, version=5),
    PostSeats(post=Post.MEMBER, seats=3),
    PostResult(post=Post.MEMBER, seats=2, elected=ELECTED, run_off=("c2", "c3")),
    box_views.Boxes(
        vote_id=ROUND,
        edition=1,
        items=(_BOX,),
        subtotals=(
            box_views.Subtotal(
                boxes=(1,), online=0, listed=620, **_PAPERS, votes={"c01": 401}, sheets=(HASH,)
            ),
        ),
        recounts=(box_views.BoxRecount(box=1, at=AT, reason="漏计一叠。"),),
    ),
    box_views.BoxReceipt(vote_id=ROUND, box=1, stage=box_views.BoxStage.DISPUTED, differences=("c01",)),
    box_views.CountDesk(
        vote_id=ROUND,
        edition=1,
        items=(
            box_views.BoxCount(**asdict(_BOX), named=(), at_most=620, figures=_FIGURES, evidence=(_PHOTO,)),
        ),
        lists_from=AT,
        may_plan=False,
        may_print=True,
        may_enter=True,
        may_recount=True,
    ),
    box_views.ListedEntitlements(
        roll_id=an_id(690), edition=1, entitlements=(ENTITLEMENT,), proxies={ENTITLEMENT: "赵小军"}
    ),
)

EVENTS = (
    events.ElectionCommitteeChanged(
        election_id=ELECTION, community="c01", members=MEMBERS, joined=MEMBERS, at=AT
    ),
    events.CommitteeElected(
        election_id=ELECTION,
        community="c01",
        members=(events.ElectedMember(person_id=WINNER, post=Post.DIRECTOR),),
        presiding=MEMBERS,
        is_by_election=False,
        first_day=DAY,
        at=AT,
    ),
    events.ElectionResultChanged(
        election_id=ELECTION, community="c01", is_by_election=False, result_on=DAY, presiding=MEMBERS
    ),
    events.MembersAppraised(
        assembly_id=ASSEMBLY,
        community="c01",
        held_at=AT,
        version=1,
        members=MEMBERS,
        failed=MEMBERS[:1],
        is_withdrawn=False,
    ),
    events.MemberRecalled(vote_id=ROUND, election_id=ELECTION, person_id=WINNER),
    events.NamedPersonChanged(
        matter=events.NamingMatter.ELECTION,
        matter_id=ELECTION,
        community="c01",
        persons=MEMBERS,
        is_back=False,
        at=AT,
    ),
    events.OnlineBallotsDestroyed(vote_id=ROUND, persons=(WINNER,), at=AT),
    events.MandateRecorded(vote_id=ROUND, giver=WINNER, at=AT),
    events.MatterStranded(
        matter=events.NamingMatter.ELECTION, matter_id=ELECTION, heir="c02", persons=MEMBERS, at=AT
    ),
    events.ElectionContested(
        election_id=ELECTION, vote_id=ROUND, about=About.RESULT, presiding=MEMBERS, at=AT
    ),
)

"""Takes the election of a whole committee through its steps.

Electors 0 to 2 preside. Electors 10 and up stand: c01 and c02 for director, c03 and c04 for deputy, and c05
to c08 as members.
"""

from datetime import timedelta
from uuid import UUID, uuid4, uuid5

from chassis.local_time import to_local_day
from contracts.governance import election_queries
from contracts.governance.commands import boxes, votes
from contracts.governance.commands import committee_elections as elections
from contracts.governance.views.boxes import BoxKind
from contracts.governance.views.elections import NominatedBy
from contracts.registry.events import PlaceDefined, Tier
from contracts.registry.views.electors import PublishedPerson
from contracts.vocabulary import Evidence, MediaKind, Post
from services.governance.election import queries
from services.governance.service import EVENTS
from services.governance.vote import timers
from services.governance.vote.polling import box_queries
from tests.support import electing
from tests.support.messages import an_event
from tests.support.voting import ask, hear_roll, now, pass_time
from tests.unit.governance.a_vote import DAY, elector, entitlement, entries
from tests.unit.governance.builders import an_id, somebody

ELECTION = an_id("election")
FIRST, SECOND = (uuid5(ELECTION, f"round {number}") for number in (1, 2))
CHAIR, MEMBER, THIRD = (elector(number) for number in range(3))
DISTRICT = somebody("dispatcher", "dispatcher")
CLERK = somebody("clerk", "clerk", community="c01")
PHOTO = Evidence(media_id=an_id("sheet"), sha256="ab" * 32, kind=MediaKind.PHOTO)
POSTS = (*[Post.DIRECTOR] * 2, *[Post.DEPUTY] * 2, *[Post.MEMBER] * 4)
CODES = tuple(f"c{number:02}" for number in range(1, len(POSTS) + 1))
HOUR = timedelta(hours=1)
ELECTORS = 100


def person(number):
    return UUID(elector(number).subject)


def found(*numbers):
    """What the register says of these electors; those with even numbers are women."""
    return tuple(
        PublishedPerson(person_id=person(each), name=f"选民{each}", is_woman=each % 2 == 0)
        for each in numbers
    )


def take(database, message, *, by=CHAIR, **said):
    """Send a command on the election."""
    return ask(database, message(**{"command_id": uuid4(), "election_id": ELECTION, **said}), by=by)[0]


def lead(database, message, vote=FIRST, *, by=CHAIR, **said):
    """Send a command on one of its rounds."""
    return electing.lead(database, message, vote, by=by, **said)


def form(database, *numbers, by=DISTRICT, **said):
    place = PlaceDefined(
        code="c01",
        tier=Tier.COMMUNITY,
        parent=None,
        name_zh="",
        name_en="",
        fictional=True,
        valid_from=to_local_day(now(database)) - 999 * DAY,
    )
    EVENTS.process(database, [an_event(place, subject="place:c01", sequence=1, source="registry")])
    numbers = numbers or (0, 1, 2)
    members = {"members": tuple(map(person, numbers)), "found_persons": found(*numbers)}
    return take(database, elections.FormElectionCommittee, by=by, community="c01", **members, **said)


def call(database, **changes):
    day = to_local_day(now(database)) + 22 * DAY
    given = {"title": "居委会换届选举", "deputies": 1, "members": 3, "form": "adults", "day": day}
    return take(database, elections.CallElection, **{**given, **changes})


def freeze(database, count=ELECTORS, **changes):
    """Call the election, and take it to its frozen roll."""
    day = to_local_day(now(database)) + 22 * DAY
    vote = UUID(call(database, day=day, **changes)["vote_id"])
    hear_roll(database, entries(count), roll_id=uuid5(vote, "roll 1"), as_of=day, chunk=500)
    pass_time(database, 5 * DAY + HOUR)
    assert lead(database, votes.FreezeRoll, vote)["state"] == "roll_frozen"


def nominate(database, numbers=range(10, 18), posts=POSTS, **said):
    candidates = tuple(
        elections.Nomination(person_id=person(number), post=post, nominated_by=NominatedBy.PARTY)
        for number, post in zip(numbers, posts, strict=True)
    )
    return take(
        database, elections.NominateCandidates, candidates=candidates, found_persons=found(*numbers), **said
    )


def plan(database, vote=FIRST, *, by=CHAIR):
    """Set up three boxes: electors 50 to 89 vote at the second, and 88 to 99 by the mobile box."""
    planned = (
        boxes.PlannedBox(name="服务中心", kind=BoxKind.POLLING_PLACE),
        boxes.PlannedBox(name="东门", kind=BoxKind.POLLING_PLACE, places=("c01-g02",)),
        boxes.PlannedBox(name="流动票箱", kind=BoxKind.MOBILE, named=tuple(map(entitlement, range(88, 100)))),
    )
    at_places = ((), tuple(map(entitlement, range(50, 90))), ())
    return lead(database, boxes.PlanBoxes, vote, by=by, boxes=planned, found_entitlements=at_places)


def open_vote(database, vote=FIRST, *, days=15, online=False, by=CHAIR):
    """Announce and open ten hours at the polls; with `online`, four online hours end two days before them."""
    opens_at = now(database) + days * DAY + HOUR
    polls = opens_at + 4 * HOUR + 2 * DAY if online else opens_at
    hours = {"online_until": opens_at + 4 * HOUR, "polls_open_at": polls} if online else {}
    given = lead(
        database, votes.GiveNotice, vote, by=by, opens_at=opens_at, closes_at=polls + 10 * HOUR, **hours
    )
    assert given.get("state") == "noticed", given
    pass_time(database, days * DAY + 2 * HOUR)
    timers.run_all(database)


def end_online(database):
    pass_time(database, 4 * HOUR)
    timers.run_all(database)


def close(database, *, online=False):
    if online:
        end_online(database)
        pass_time(database, 2 * DAY)
    pass_time(database, 10 * HOUR)
    timers.run_all(database)


def prepare(database, *, online=False):
    """Take an election with three boxes until voting is open."""
    form(database)
    freeze(database)
    assert "code" not in nominate(database)
    assert "code" not in plan(database)
    open_vote(database, online=online)


def enter(database, box, returned, tally, *, vote=FIRST, by=CHAIR, written=(), **changes):
    """Enter a sheet. `tally` is by code, or in the order of CODES; `written` has (post, elector, votes)."""
    lines = tally if isinstance(tally, dict) else dict(zip(CODES, tally, strict=True))
    given = {
        "box": box,
        "issued": returned,
        "returned": returned,
        "invalid": 0,
        "blank": 0,
        "votes": tuple(boxes.OptionVotes(option=code, votes=number) for code, number in lines.items()),
        "write_ins": tuple(
            boxes.WriteIn(post=post, person_id=person(who), votes=n) for post, who, n in written
        ),
        "found_persons": found(*(who for _, who, _ in written)),
        "evidence": (PHOTO,),
    }
    return lead(database, boxes.EnterBoxTotals, vote, by=by, **{**given, **changes})


def settle(database, *sheet, by=CHAIR, **changes):
    """Have two people enter the same sheet."""
    for each in (by, CLERK):
        answer = enter(database, *sheet, by=each, **changes)
    assert answer.get("stage") == "settled", answer


def count_with_a_tie(database):
    """Count 80 papers. They elect c01, c03, c05 and elector 30 by write-in; c06 and c07 tie for a seat."""
    settle(database, 3, 10, (6, 4, 7, 3, 8, 5, 5, 1), written=[(Post.MEMBER, 30, 6)])
    settle(database, 2, 30, (20, 9, 18, 10, 25, 16, 16, 2), invalid=1, written=[(Post.MEMBER, 30, 17)])
    settle(database, 1, 40, (25, 13, 25, 12, 30, 21, 21, 3), blank=2, written=[(Post.MEMBER, 30, 22)])
    return lead(database, boxes.AnnounceResult)


def seen(database):
    return queries.get_election(database, election_queries.GetElection(election_id=ELECTION))


def boxes_of(database, vote=FIRST):
    return box_queries.list_boxes(database, election_queries.ListBoxes(vote_id=vote))


def desk(database, by=CHAIR, vote=FIRST):
    return box_queries.get_count_desk(database, by, election_queries.GetCountDesk(vote_id=vote))

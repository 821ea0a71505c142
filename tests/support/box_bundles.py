"""Bundles with posts and ballot boxes, written from docs/reference/bundle.md, and ways to falsify them."""

from collections.abc import Callable, Sequence
from typing import Any

from qiaotou_verifier import rules

from tests.support.ballots import Object, a_bundle, a_secret_vote, an_election, hashed_again, signed_again
from tests.support.tampering import A_HASH, Change, set_in

# 王芳 stands for director and was also written in as a member; 陈静 was only written in.
CANDIDATES = (
    ("d1", "王芳", "director", "d1"),
    ("d2", "李强", "director", "d2"),
    ("m1", "张伟", "member", "m1"),
    ("m2", "刘洋", "member", "m2"),
    ("w1", "王芳", "member", "d1"),
    ("w2", "陈静", "member", "w2"),
)
CODES = tuple(each[0] for each in CANDIDATES)


def a_subtotal(name: str, votes: dict[str, int], *, listed: int, returned: int, **figures: int) -> Object:
    usual = {
        "online": 0,
        "listed": listed,
        "issued": returned,
        "returned": returned,
        "invalid": 0,
        "blank": 0,
    }
    return {"names": [name], **usual, **figures, "votes": votes, "sheets": [A_HASH]}


def a_question(*subtotals: Object, **online: int) -> Object:
    """Return a question that these subtotals and these online ballots decide."""
    eligible = sum(online.values()) + sum(each["listed"] for each in subtotals)
    content = _with_boxes(a_bundle(a_secret_vote(eligible=eligible, **{"yes": 0} | online)), subtotals)
    content["counts"]["y"] = content["totals"]["options"]["yes"]["heads"]
    return signed_again(content | {"outcome": rules.decide("CN-2026.residents", content["counts"])})


def with_minimum(content: Object, destroyed: object, minimum: int = 10) -> Object:
    """Return a bundle whose notice required a minimum of online ballots."""
    return signed_again(content | {"online": {"minimum": minimum, "destroyed": destroyed}})


def all_in_favour(returned: int, **figures: int) -> Object:
    """Return the subtotal of a question's box with 20 on its list."""
    return a_subtotal(
        "东门", {"yes": returned, "no": 0, "abstain": 0}, listed=20, returned=returned, **figures
    )


def a_committee() -> Object:
    """Return an election with 10 online ballots and two boxes, in which 100 of 120 took part.

    王芳 is director with 70 votes, so her 54 as a member are left out. 张伟 has 55; one seat stays vacant.
    """
    east = dict(zip(CODES, (40, 15, 30, 20, 40, 5), strict=True))
    west = dict(zip(CODES, (20, 10, 15, 20, 14, 1), strict=True))
    content = _with_boxes(
        a_bundle(an_election(*[("d1", "m1")] * 10, candidates=CODES, seats=3, eligible=120)),
        [
            a_subtotal("东门投票站", east, listed=70, returned=60, issued=61, invalid=2, blank=1),
            a_subtotal("西门投票站", west, listed=40, returned=30),
        ],
    )
    content["vote"]["posts"] = [{"post": "director", "seats": 1}, {"post": "member", "seats": 2}]
    content["vote"]["candidates"] = [
        {"code": code, "name": name, "post": post, "write_in": code.startswith("w"), "person": person}
        for code, name, post, person in CANDIDATES
    ]
    content["posts"] = {
        "director": _outcome(["d1"], vacant=0, d1=70, d2=25),
        "member": _outcome(["m1"], vacant=1, m1=55, m2=40, w2=6),
    }
    content["outcome"] = _outcome(["d1", "m1"], vacant=1, d1=70, d2=25, m1=55, m2=40, w2=6)
    return signed_again(content)


def _outcome(elected: list[str], *, vacant: int, **votes: int) -> Object:
    each = {code: rules.decide("CN-2026.election", {"n": 120, "p": 100, "y": y}) for code, y in votes.items()}
    quorum = {"valid": True, "decided_by": "2p > n: 200 > 120"}
    return quorum | {"elected": elected, "tied": [], "vacant": vacant, "candidates": each}


def _with_boxes(content: Object, subtotals: Sequence[Object]) -> Object:
    totals = content["totals"]
    for each in subtotals:
        totals["all"]["heads"] += each["returned"]
        totals["invalid"]["heads"] += each["invalid"] + each["blank"]
        for option, number in each["votes"].items():
            totals["options"][option]["heads"] += number
    content["participated"] = content["counts"]["p"] = totals["all"]["heads"]
    content["vote"]["posts"] = []
    return content | {"format": "qiaotou-vote/2", "boxes": list(subtotals), "posts": {}}


def _in_box(**figures: Any) -> Change:
    return lambda content: content["boxes"][0].update(figures)


def _votes(**votes: int) -> Change:
    return lambda content: content["boxes"][0]["votes"].update(votes)


def _two_directors_on_a_ballot(content: Object) -> None:
    content["ballots"][0]["choice"] = ["d1", "d2"]
    totals = content["totals"]
    hashed_again(content)["totals"] = totals


# Each change of `a_committee`, and every check that it fails even when it is signed again.
BOX_CHANGES: dict[str, tuple[Change, set[str]]] = {
    "more issued than listed": (_in_box(issued=71), {"boxes"}),
    "more returned than issued": (_in_box(issued=59), {"boxes"}),
    "more invalid than returned": (_in_box(invalid=60), {"boxes", "tally"}),
    "a negative figure": (_in_box(invalid=4, blank=-1), {"boxes"}),
    "a longer list": (_in_box(listed=71), {"boxes"}),
    "online ballots counted twice": (_in_box(online=10), {"boxes"}),
    "a sheet that is no hash": (_in_box(sheets=["photo.jpg"]), {"boxes"}),
    "a figure that is a text": (_in_box(returned="60"), {"boxes", "ballots", "tally"}),
    "a paper more": (_in_box(returned=61), {"ballots", "tally"}),
    "a vote more": (_votes(d2=16), {"tally"}),
    "more votes for a name than papers": (_votes(m1=58, m2=0), {"boxes", "tally"}),
    "more votes for a post than seats": (_votes(d2=18), {"boxes", "tally"}),
    "fewer votes than valid papers": (_votes(d1=0, m1=0, w1=0), {"boxes", "tally"}),
    "votes for nobody on the paper": (_votes(x=0), {"boxes"}),
    "a box left out": (lambda content: content["boxes"].pop(), {"boxes", "ballots", "tally"}),
    "no boxes at all": (lambda content: content.pop("boxes"), {"boxes", "ballots", "tally"}),
    "two directors on a ballot": (_two_directors_on_a_ballot, {"ballots", "tally"}),
    "the lower post first": (lambda content: content["vote"]["posts"].reverse(), {"vote", "outcome"}),
    "a seat more": (set_in("vote", "posts", 1, "seats", 3), {"vote", "outcome"}),
    "a post that is not elected": (set_in("vote", "candidates", 5, "post", "deputy"), {"vote", "outcome"}),
    "a person who comes later": (set_in("vote", "candidates", 1, "person", "m2"), {"vote"}),
    "one person twice for a post": (set_in("vote", "candidates", 3, "person", "m1"), {"vote"}),
    "the director as another person": (set_in("vote", "candidates", 4, "person", "w1"), {"outcome"}),
    "another director": (set_in("posts", "director", "elected", ["d2"]), {"outcome"}),
    "a post without an outcome": (lambda content: content["posts"].pop("member"), {"outcome"}),
    "another joint outcome": (set_in("outcome", "elected", ["d1", "m1", "w1"]), {"outcome"}),
    "the first format": (set_in("format", "qiaotou-vote/1"), {"ballots", "tally", "outcome"}),
}

# Questions with small parts, and whether the format allows them.
SMALL_PARTS: dict[str, tuple[Callable[[], Object], bool]] = {
    "ten and ten": (lambda: a_question(all_in_favour(10), all_in_favour(10)), True),
    "a lone small box": (lambda: a_question(all_in_favour(3)), True),
    "a small box and an empty one": (lambda: a_question(all_in_favour(3), all_in_favour(0)), True),
    "few online and an empty box": (lambda: a_question(all_in_favour(0), no=3), True),
    "few online within a subtotal": (lambda: a_question(all_in_favour(13, online=3)), True),
    "nine beside ten": (lambda: a_question(all_in_favour(9), all_in_favour(10)), False),
    "a small box beside the online ballots": (lambda: a_question(all_in_favour(9), no=10), False),
    "few online beside a box": (lambda: a_question(all_in_favour(10), no=9), False),
    "nine online destroyed": (lambda: with_minimum(a_question(all_in_favour(13)), 9), True),
    "ten online counted": (lambda: with_minimum(a_question(all_in_favour(13), no=10), 0), True),
    "ten online within a subtotal": (lambda: with_minimum(a_question(all_in_favour(13, online=10)), 0), True),
    "ten online destroyed": (lambda: with_minimum(a_question(all_in_favour(13)), 10), False),
    "some online destroyed": (lambda: with_minimum(a_question(all_in_favour(13), no=10), 1), False),
    "few online kept": (lambda: with_minimum(a_question(all_in_favour(13, online=3)), 0), False),
    "a minimum that destroys more": (lambda: with_minimum(a_question(all_in_favour(13)), 12, 20), False),
    "a text for the destroyed": (lambda: with_minimum(a_question(all_in_favour(13)), "3"), False),
}

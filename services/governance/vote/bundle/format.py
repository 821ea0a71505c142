"""The format of a vote's bundle: the signed data from which anyone can recount it. Pure.

The signature covers the head: the bundle without its two lists of leaves, which the head binds by count and
root. The public version of an open vote can therefore omit the ballots and keep the same signature.
docs/reference/bundle.md specifies the format, and `clients/verifier` implements it independently.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date, datetime
from hashlib import sha256
from typing import Any
from uuid import UUID

import msgspec
import rfc8785

from chassis.crypto import merkle
from contracts.governance.views.elections import Elected, PostResult
from contracts.governance.views.rules import Counts, DecisionRule, Outcome
from contracts.governance.views.votes import BallotMode, VoteCorrection
from contracts.vocabulary import Post, RollKind
from services.governance.rule.rules import hash_rule
from services.governance.vote.ballot import Ballot, encode_leaf
from services.governance.vote.tally import Tally

FORMAT = "qiaotou-vote/1"
# Only for votes with boxes or posts.
FORMAT_WITH_SUMS = "qiaotou-vote/2"
MARK = b"\x04"

Object = dict[str, Any]
Sign = Callable[[bytes, Mapping[str, Any]], str]
_LINE = msgspec.json.Encoder()


class Question(msgspec.Struct, frozen=True, kw_only=True):
    """The question as it was published before the vote opened."""

    title: str
    text: str


class CandidateName(msgspec.Struct, frozen=True, kw_only=True):
    """A candidate's code on the ballot, and their name."""

    code: str
    name: str


class PostCandidate(CandidateName, frozen=True, kw_only=True):
    """A candidate or a write-in, in the bundle's second format. `person` is the first code of that person."""

    post: Post | None
    write_in: bool
    person: str


class BoxTotals(msgspec.Struct, frozen=True, kw_only=True):
    """A published subtotal of one or more boxes; see `Subtotal`."""

    names: tuple[str, ...]
    online: int
    listed: int
    issued: int
    returned: int
    invalid: int
    blank: int
    votes: dict[str, int]
    sheets: tuple[str, ...]


class OnlineMinimum(msgspec.Struct, frozen=True, kw_only=True):
    """The number of online ballots that the notice required, and how many were destroyed as too few."""

    minimum: int
    destroyed: int


class Roll(msgspec.Struct, frozen=True, kw_only=True):
    """The frozen roll with its ordered leaves (see `contracts.roll`); area in 0.01 m2, root in hex."""

    kind: RollKind
    as_of: date
    count: int
    area_hundredths_m2: int
    root: str
    leaves: tuple[bytes, ...]


class BundleContent(msgspec.Struct, frozen=True, kw_only=True):
    """The data that the bundle of a closed and counted vote publishes.

    `participated` is the number of entitlements used. `quarantined` is the number of entitlements whose
    co-owners disagreed; their ballots are not in `ballots`. `seats` is the maximum number of options that a
    ballot may choose, which is 1 outside elections. `corrections` lists the earlier counts that this count
    replaces.
    """

    id: UUID
    place: str
    mode: BallotMode
    question: Question
    options: tuple[str, ...]
    seats: int
    candidates: tuple[CandidateName, ...]
    opened_at: datetime
    closed_at: datetime
    rule: DecisionRule
    roll: Roll
    ballots: tuple[Ballot, ...]
    participated: int
    quarantined: int
    tally: Tally
    counts: Counts
    outcome: Outcome | Elected
    corrections: tuple[VoteCorrection, ...] = ()
    posts: tuple[PostResult, ...] = ()
    boxes: tuple[BoxTotals, ...] = ()
    online: OnlineMinimum | None = None


def build_bundle(content: BundleContent, *, district: str, key: str, sign: Sign) -> Object:
    """Build and sign the complete bundle; its leaves are raw JSON, ready for `encode`.

    Ballots are sorted by receipt, which reveals nothing about when or by whom they were cast.
    """
    leaves = encode_sorted_leaves(content.ballots)
    head = _add_boxes_and_posts(_build_head(content, leaves, district=district), content)
    head["key"] = key
    signed = head | {"signature": sign(MARK, head)}
    roll = head["roll"] | {"leaves": [msgspec.Raw(each) for each in content.roll.leaves]}
    return signed | {"roll": roll, "ballots": [msgspec.Raw(each) for each in leaves]}


def remove_ballots(whole: Object) -> Object:
    """Return the public version of an open vote's bundle: the same signature, but no ballots."""
    return {name: value for name, value in whole.items() if name != "ballots"}


def encode(whole: Object) -> bytes:
    """Encode a bundle as the bytes of its file."""
    return _LINE.encode(whole)


def compute_digest(whole: Object) -> str:
    """Return the hash of the head 公示码, which is posted on the notice board to verify the bundle."""
    roll = {name: value for name, value in whole["roll"].items() if name != "leaves"}
    apart = ("ballots", "signature")
    head = {name: value for name, value in whole.items() if name not in apart} | {"roll": roll}
    return merkle.hash_leaf(rfc8785.dumps(head)).hex()


def encode_sorted_leaves(ballots: Iterable[Ballot]) -> list[bytes]:
    """Return the leaves of ballots, sorted by receipt."""
    return sorted((encode_leaf(each) for each in ballots), key=merkle.hash_leaf)


def compute_root(leaves: Iterable[bytes]) -> str:
    """Return the Merkle root of leaves, in hex."""
    tree = merkle.Frontier()
    for leaf in leaves:
        tree = tree.with_leaf(merkle.hash_leaf(leaf))
    return tree.root.hex()


def _build_head(content: BundleContent, leaves: Sequence[bytes], *, district: str) -> Object:
    """Build the head of a bundle, which is the part that the signature covers."""
    return {
        "format": FORMAT,
        "district": district,
        "vote": {
            "id": str(content.id),
            "place": content.place,
            "mode": content.mode.value,
            "question": _format_question(content.question),
            "options": list(content.options),
            "seats": content.seats,
            "candidates": msgspec.to_builtins(content.candidates),
            "opened_at": _format_time(content.opened_at),
            "closed_at": _format_time(content.closed_at),
        },
        "rule": msgspec.to_builtins(content.rule),
        "rule_hash": hash_rule(content.rule),
        "roll": {
            "kind": content.roll.kind.value,
            "as_of": content.roll.as_of.isoformat(),
            "count": content.roll.count,
            "area_hundredths_m2": content.roll.area_hundredths_m2,
            "root": content.roll.root,
        },
        "participated": content.participated,
        "quarantined": content.quarantined,
        "ballots_count": len(leaves),
        "ballots_root": compute_root(leaves),
        "totals": msgspec.to_builtins(content.tally),
        "counts": msgspec.to_builtins(content.counts),
        "outcome": msgspec.to_builtins(content.outcome),
        "corrections": [_format_correction(each) for each in content.corrections],
    }


def _add_boxes_and_posts(head: Object, content: BundleContent) -> Object:
    """Add boxes and posts to the head, which then has the second format. Without either, it is unchanged."""
    if not content.boxes and not content.posts:
        return head
    return head | {
        "format": FORMAT_WITH_SUMS,
        "vote": head["vote"]
        | {"posts": [{"post": each.post.value, "seats": each.seats} for each in content.posts]},
        "boxes": msgspec.to_builtins(content.boxes),
        "posts": {each.post.value: msgspec.to_builtins(each.elected) for each in content.posts},
        **({} if content.online is None else {"online": msgspec.to_builtins(content.online)}),
    }


def _format_correction(correction: VoteCorrection) -> Object:
    fields = msgspec.to_builtins(correction)
    count = correction.count
    notice = correction.notice
    if correction.decided_at is not None:
        fields["decided_at"] = _format_time(correction.decided_at)
    if count is not None:
        fields["count"]["counted_at"] = _format_time(count.counted_at)
    if notice is not None:
        times = {name: getattr(notice, name) for name in ("opens_at", "closes_at", "extended_until")}
        fields["notice"] |= {name: None if at is None else _format_time(at) for name, at in times.items()}
    return dict(fields)


def _format_question(question: Question) -> Object:
    fields = msgspec.to_builtins(question)
    return {**fields, "sha256": sha256(rfc8785.dumps(fields)).hexdigest()}


def _format_time(at: datetime) -> str:
    return at.strftime("%Y-%m-%dT%H:%M:%S.%fZ")

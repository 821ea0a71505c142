"""Assembles the content of a counted vote's bundle, and its downloadable files. Pure."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from hashlib import sha256
from typing import NamedTuple
from uuid import UUID

from msgspec.structs import asdict, replace

from contracts import roll as rolls
from contracts.governance.commands.elections import Candidate
from contracts.governance.views.boxes import Subtotal
from contracts.governance.views.votes import Audience, BallotMode, VoteCorrection
from contracts.registry.events import RollEntry
from services.governance.roll.roll import Roll
from services.governance.vote.ballot import Ballot
from services.governance.vote.box_sheets import add_sheets
from services.governance.vote.boxes import Polling
from services.governance.vote.bundle.format import (
    BoxTotals,
    BundleContent,
    CandidateName,
    Object,
    OnlineMinimum,
    PostCandidate,
    Question,
    compute_digest,
    encode,
    remove_ballots,
)
from services.governance.vote.bundle.format import Roll as FrozenRoll
from services.governance.vote.tally import tally
from services.governance.vote.vote import Nominee, Vote

PART_BYTES = 512 * 1024


class File(NamedTuple):
    """The bundle file for one audience, with the digest and root for the notice board."""

    vote_id: UUID
    audience: Audience
    counted_at: datetime
    digest: str
    ballots_root: str
    key: str
    content: bytes

    @property
    def sha256(self) -> str:
        """The SHA-256 of the file's content, in hex."""
        return sha256(self.content).hexdigest()

    @property
    def parts(self) -> Iterator[bytes]:
        """The content in chunks small enough for a message."""
        for at in range(0, len(self.content), PART_BYTES):
            yield self.content[at : at + PART_BYTES]


def build_content(
    vote: Vote,
    roll: Roll,
    entries: Sequence[RollEntry],
    ballots: Sequence[Ballot],
    *,
    participated: int,
    corrections: Sequence[VoteCorrection] = (),
) -> BundleContent:
    """Collect the data of a counted vote for its bundle."""
    assert vote.rule is not None, "a vote that was counted has its rule"
    assert vote.opens_at is not None, "its times"
    assert vote.closes_at is not None, "its times"
    assert vote.totals is not None, "and what was counted"
    assert vote.counts is not None, "and what was counted"
    assert vote.outcome is not None, "and what was counted"
    return BundleContent(
        id=vote.id,
        place=vote.place,
        mode=vote.mode,
        question=Question(title=vote.title, text=vote.text),
        options=vote.options,
        seats=vote.seats,
        candidates=_list_candidates(vote),
        opened_at=vote.opens_at,
        closed_at=vote.closes_at,
        rule=vote.rule,
        roll=_build_frozen_roll(roll, entries),
        ballots=tuple(ballots),
        participated=participated,
        quarantined=vote.totals.quarantined,
        tally=tally(ballots, vote.options),
        counts=vote.counts,
        outcome=vote.elected or vote.outcome,
        corrections=tuple(corrections),
        posts=vote.post_results,
    )


def add_boxes(
    content: BundleContent, vote: Vote, polling: Polling, parts: Sequence[Subtotal]
) -> BundleContent:
    """Add a vote's boxes to its bundle. Online ballots that were merged into a box's subtotal are omitted."""
    counted = add_sheets(content.tally, vote, polling.sheets)
    of_boxes = [each for each in parts if each.boxes]
    online = OnlineMinimum(minimum=vote.announced_minimum, destroyed=len(vote.destroyed or ()))
    return replace(
        content,
        online=online if online.minimum else None,
        ballots=() if any(each.online for each in of_boxes) else content.ballots,
        tally=counted,
        participated=counted.all.heads,
        boxes=tuple(_build_box_totals(each, polling) for each in of_boxes),
    )


def _build_box_totals(subtotal: Subtotal, polling: Polling) -> BoxTotals:
    figures = asdict(subtotal)
    return BoxTotals(names=tuple(polling.get_box(each).name for each in figures.pop("boxes")), **figures)


def _list_candidates(vote: Vote) -> tuple[CandidateName, ...]:
    if not vote.posts and not vote.has_boxes:
        return tuple(CandidateName(code=each.code, name=each.name) for each in vote.candidates)
    everybody: Sequence[Nominee | Candidate] = vote.slate or vote.candidates
    posts = {each.code: each.post for each in vote.slate}
    first_code = {each.account: each.code for each in reversed(everybody)}
    return tuple(
        PostCandidate(
            code=each.code,
            name=each.name,
            post=posts.get(each.code),
            write_in=each.code not in vote.printed_options,
            person=first_code[each.account],
        )
        for each in everybody
    )


def build_files(vote: Vote, whole: Object) -> list[File]:
    """Return the downloadable files of a bundle.

    An open vote has two: a file with the ballots, and a public file without them.
    """
    assert vote.counted_at is not None, "a bundle is of a vote that was counted"
    contents = {Audience.PUBLIC: whole}
    if vote.mode is BallotMode.OPEN:
        contents = {Audience.PUBLIC: remove_ballots(whole), Audience.ELECTORS: whole}
    return [
        File(
            vote_id=vote.id,
            audience=audience,
            counted_at=vote.counted_at,
            digest=compute_digest(whole),
            ballots_root=str(whole["ballots_root"]),
            key=str(whole["key"]),
            content=encode(content),
        )
        for audience, content in contents.items()
    ]


def _build_frozen_roll(roll: Roll, entries: Sequence[RollEntry]) -> FrozenRoll:
    return FrozenRoll(
        kind=roll.kind,
        as_of=roll.as_of,
        count=roll.count or 0,
        area_hundredths_m2=roll.area_hundredths_m2 or 0,
        root=roll.root or "",
        leaves=tuple(rolls.encode_leaves(entries)),
    )

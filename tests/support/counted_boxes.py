"""Counts random papers by box, and bundles them, with the code of governance."""

from random import Random

from msgspec.structs import replace

from contracts.governance.views.boxes import BoxKind
from contracts.governance.views.votes import BallotMode
from contracts.vocabulary import RollKind
from services.governance.rule.rules import get_rule
from services.governance.vote.ballot import Ballot
from services.governance.vote.box_subtotals import compute_subtotals
from services.governance.vote.boxes import Box, BoxReading, Polling
from services.governance.vote.bundle.content import add_boxes, build_content
from services.governance.vote.counting import count_ballots
from tests.support import ballots
from tests.unit.governance.a_vote import DAY, ROLL, VOTE, a_roll, a_vote
from tests.unit.governance.builders import NOW, an_id
from tests.unit.governance.vote.test_box_totals import WRITTEN, an_election, sheet

_SIZES = (0, 3, 9, 10, 14)


def a_counted_bundle(seed):
    """Return the bundle of an election, or of a question for every third seed, with one to three boxes."""
    random = Random(seed)
    vote = an_election() if seed % 3 else a_vote(rule=get_rule("CN-2026.residents"))
    vote = replace(vote, mode=BallotMode.SECRET, opens_at=NOW, polls_open_at=NOW, closes_at=NOW + DAY)
    with_lines = an_election(*WRITTEN) if vote.posts else vote
    boxes = [
        [None if random.random() < 0.1 else _marks(with_lines, random) for _ in range(random.choice(_SIZES))]
        for _ in range(random.randint(1, 3))
    ]
    online = [
        Ballot(id=an_id(f"ballot {number}"), choice=_marks(vote, random), nonce=random.randbytes(32).hex())
        for number in range(random.choice(_SIZES))
    ]
    sizes = {number: len(papers) + random.randint(1, 8) for number, papers in enumerate(boxes, start=1)}
    counted = tuple(
        Box(
            number=n,
            name=f"{n}号箱",
            kind=BoxKind.POLLING_PLACE,
            reading=BoxReading(settled=sheet(vote, papers)),
        )
        for n, papers in enumerate(boxes, start=1)
    )
    return _bundle(vote, Polling(vote_id=VOTE, roll_id=ROLL, edition=1, boxes=counted), online, sizes)


def _marks(vote, random):
    """Return one paper's marks; the first name and the last are likelier, so that majorities are common."""
    lines = [(each.seats, each.options) for each in vote.sections] or [(1, vote.options)]
    return tuple(
        code
        for seats, options in lines
        for code in dict.fromkeys(random.choices([*options, *[options[0]] * 4, *[options[-1]] * 2], k=seats))
    )


def _bundle(vote, polling, online, sizes):
    frozen, entries = ballots.a_roll(sum(sizes.values()) + len(online), kind=RollKind.ADULTS)
    roll = replace(a_roll(frozen.count), kind=frozen.kind, root=frozen.root)
    vote = replace(vote, **count_ballots(vote, roll, online, sheets=polling.sheets)._asdict())
    content = build_content(vote, roll, entries, online, participated=len(online))
    return ballots.a_bundle(add_boxes(content, vote, polling, compute_subtotals(vote, polling, sizes)))

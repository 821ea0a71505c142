"""The subtotals that are published with a result. Pure.

They add up to the result, so a part that was left out could be found by subtraction. A part with fewer than
ten papers is therefore added to another.
"""

from collections.abc import Mapping, Sequence

from contracts.governance.views.boxes import Subtotal
from services.governance.vote.box_sheets import FEWEST_PAPERS, votes_of
from services.governance.vote.boxes import Box, Polling
from services.governance.vote.vote import Vote

_SUMMED = ("online", "listed", "issued", "returned", "invalid", "blank")


def subtotals(vote: Vote, polling: Polling, sizes: Mapping[int, int]) -> tuple[Subtotal, ...]:
    """Return the subtotals of a counted vote; `sizes` has the length of each box's list."""
    boxes = [_of_box(vote, polling, each, sizes) for each in polling.counted]
    online = _online(vote, boxes)
    while len(boxes) > 1 and min(map(_papers, boxes)) < FEWEST_PAPERS:
        first, second, *rest = sorted(boxes, key=_papers)
        boxes = [_sum(first, second), *rest]
    smallest, *rest = sorted(boxes, key=_papers)
    if online.returned and any(0 < each.returned < FEWEST_PAPERS for each in (online, smallest)):
        boxes = [_sum(smallest, online), *rest]
    elif online.returned:
        boxes.append(online)
    return tuple(sorted(boxes, key=lambda each: (not each.boxes, each.boxes)))


def _papers(subtotal: Subtotal) -> int:
    return subtotal.returned


def _of_box(vote: Vote, polling: Polling, box: Box, sizes: Mapping[int, int]) -> Subtotal:
    sheet, numbers = box.reading.settled, polling.counted_with(box)
    assert sheet is not None, "every box of a counted vote is settled"
    return Subtotal(
        boxes=numbers,
        online=0,
        listed=sum(sizes[each] for each in numbers),
        issued=sheet.issued,
        returned=sheet.returned,
        invalid=sheet.invalid,
        blank=sheet.blank,
        votes=votes_of(vote, sheet),
        sheets=tuple(each.sha256 for each in box.reading.evidence),
    )


def _online(vote: Vote, boxes: Sequence[Subtotal]) -> Subtotal:
    """Return what the result has beyond its boxes. No online ballot is invalid or blank."""
    assert vote.totals is not None, "the vote is counted"
    ballots = vote.totals.ballots - sum(map(_papers, boxes))
    votes = {
        option: total - sum(each.votes[option] for each in boxes)
        for option, total in vote.totals.options.items()
    }
    return Subtotal(
        boxes=(),
        online=ballots,
        listed=ballots,
        issued=ballots,
        returned=ballots,
        invalid=0,
        blank=0,
        votes=votes,
    )


def _sum(one: Subtotal, other: Subtotal) -> Subtotal:
    return Subtotal(
        boxes=tuple(sorted((*one.boxes, *other.boxes))),
        **{name: getattr(one, name) + getattr(other, name) for name in _SUMMED},
        votes={option: votes + other.votes[option] for option, votes in one.votes.items()},
        sheets=(*one.sheets, *other.sheets),
    )

"""The subtotals that are published with a result. Pure.

To keep ballots secret, a subtotal with fewer than ten papers is merged into another. Leaving it out would not
help, because it could be found by subtraction from the result.
"""

from collections.abc import Mapping, Sequence

from contracts.governance.views.boxes import Subtotal
from services.governance.vote.box_sheets import MIN_PAPERS, get_votes_by_option
from services.governance.vote.boxes import Box, Polling
from services.governance.vote.vote import Vote

_SUMMED = ("online", "listed", "issued", "returned", "invalid", "blank")


def compute_subtotals(vote: Vote, polling: Polling, sizes: Mapping[int, int]) -> tuple[Subtotal, ...]:
    """Return the subtotals of a counted vote; `sizes` has the length of each box's list."""
    boxes = [_build_box_subtotal(vote, polling, each, sizes) for each in polling.counted]
    online = _compute_online_subtotal(vote, boxes)
    while len(boxes) > 1 and min(map(_count_papers, boxes)) < MIN_PAPERS:
        first, second, *rest = sorted(boxes, key=_count_papers)
        boxes = [_merge(first, second), *rest]
    smallest, *rest = sorted(boxes, key=_count_papers)
    if online.returned and any(0 < each.returned < MIN_PAPERS for each in (online, smallest)):
        boxes = [_merge(smallest, online), *rest]
    elif online.returned:
        boxes.append(online)
    return tuple(sorted(boxes, key=lambda each: (not each.boxes, each.boxes)))


def _count_papers(subtotal: Subtotal) -> int:
    return subtotal.returned


def _build_box_subtotal(vote: Vote, polling: Polling, box: Box, sizes: Mapping[int, int]) -> Subtotal:
    sheet = box.reading.settled
    numbers = polling.list_counted_together(box)
    assert sheet is not None, "every box of a counted vote is settled"
    return Subtotal(
        boxes=numbers,
        online=0,
        listed=sum(sizes[each] for each in numbers),
        issued=sheet.issued,
        returned=sheet.returned,
        invalid=sheet.invalid,
        blank=sheet.blank,
        votes=get_votes_by_option(vote, sheet),
        sheets=tuple(each.sha256 for each in box.reading.evidence),
    )


def _compute_online_subtotal(vote: Vote, boxes: Sequence[Subtotal]) -> Subtotal:
    """Return the subtotal of online ballots: the result minus the boxes. None of them is invalid or blank."""
    assert vote.totals is not None, "the vote is counted"
    ballots = vote.totals.ballots - sum(map(_count_papers, boxes))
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


def _merge(one: Subtotal, other: Subtotal) -> Subtotal:
    return Subtotal(
        boxes=tuple(sorted((*one.boxes, *other.boxes))),
        **{name: getattr(one, name) + getattr(other, name) for name in _SUMMED},
        votes={option: votes + other.votes[option] for option, votes in one.votes.items()},
        sheets=(*one.sheets, *other.sheets),
    )

"""Checks the subtotals of ballot boxes 票箱. A bundle has their sums, and none of their papers."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from qiaotou_verifier.bundle import Bundle, Object
from qiaotou_verifier.leaves import Fault, fault, is_hash
from qiaotou_verifier.posts import posts_of

FEWEST = 10


class Subtotal(NamedTuple):
    """The totals of one or more boxes; `online` ballots are part of the other figures."""

    name: str
    online: int
    listed: int
    issued: int
    returned: int
    invalid: int
    blank: int
    votes: dict[str, int]
    sheets: list[str]

    @property
    def valid(self) -> int:
        """The number of papers that hold at least one vote."""
        return self.returned - self.invalid - self.blank


def has_boxes(bundle: Bundle) -> bool:
    """Return whether the bundle claims that boxes were counted, be their subtotals well formed or not."""
    return bundle.is_second_format and bundle.content.get("boxes") != []


def subtotals_of(bundle: Bundle) -> list[Subtotal]:
    """Return the subtotals; the first format has none. Raises: KeyError or TypeError for a malformed one."""
    if not has_boxes(bundle):
        return []
    if not isinstance(bundle.content["boxes"], list):
        raise TypeError("boxes")
    return [_parse(each) for each in bundle.content["boxes"]]


def hides_online_ballots(bundle: Bundle) -> bool:
    """Return whether the online ballots were added to a subtotal instead of being listed."""
    try:
        return not bundle.ballots and any(each.online > 0 for each in subtotals_of(bundle))
    except (KeyError, TypeError):
        return False


def count_destroyed(bundle: Bundle) -> int:
    """Return how many online ballots were destroyed as too few; 0 if the bundle does not say so properly."""
    online = bundle.content.get("online") if has_boxes(bundle) else None
    number = online.get("destroyed") if isinstance(online, dict) else 0
    return max(number, 0) if type(number) is int else 0


def add_to(totals: Object, subtotals: Sequence[Subtotal]) -> None:
    """Add the subtotals to the totals of the single ballots."""
    for each in subtotals:
        totals["all"]["heads"] += each.returned
        totals["invalid"]["heads"] += each.invalid + each.blank
        for option, total in totals["options"].items():
            total["heads"] += each.votes.get(option, 0)


def faults(bundle: Bundle) -> Iterator[Fault]:
    """Yield the subtotals that cannot be true, or that should have been added to others."""
    content, subtotals = bundle.content, subtotals_of(bundle)
    single = content["ballots_count"]
    if content["vote"]["mode"] != "secret":
        yield fault("boxes_not_secret")
    for each in subtotals:
        yield from _paper_faults(each)
        yield from _vote_faults(each, bundle)
    listed = single + sum(each.listed for each in subtotals)
    if listed != content["roll"]["count"]:
        yield fault("box_lists", listed=listed, count=content["roll"]["count"])
    if single and any(each.online for each in subtotals):
        yield fault("online_twice")
    if "online" in content:
        yield from _minimum_faults(content["online"], counted=single + sum(each.online for each in subtotals))
    sizes = [size for size in (single, *(each.returned for each in subtotals)) if size]
    if len(sizes) > 1 and min(sizes) < FEWEST:
        yield fault("subtotal_small", number=min(sizes))


def facts(bundle: Bundle) -> Fault:
    """Return the report text that lists how many papers each subtotal holds."""
    return fault(
        "boxes_facts", boxes=" · ".join(f"{each.name} {each.returned}" for each in subtotals_of(bundle))
    )


def _parse(given: Object) -> Subtotal:
    figures = {name: given[name] for name in ("online", "listed", "issued", "returned", "invalid", "blank")}
    names, votes, sheets = given["names"], given["votes"], given["sheets"]
    if not isinstance(votes, dict) or any(
        type(each) is not int for each in (*figures.values(), *votes.values())
    ):
        raise TypeError("the figures of a box")
    if not all(
        isinstance(texts, list) and all(isinstance(each, str) for each in texts) for texts in (names, sheets)
    ):
        raise TypeError("the names or sheets of a box")
    return Subtotal(name=" + ".join(names) or "-", votes=votes, sheets=sheets, **figures)


def _minimum_faults(online: Object, *, counted: int) -> Iterator[Fault]:
    """Yield a fault unless the online ballots were all counted, or all destroyed for being too few."""
    minimum, destroyed = online["minimum"], online["destroyed"]
    if type(minimum) is not int or type(destroyed) is not int:
        raise TypeError("online")
    all_counted = counted >= minimum and destroyed == 0
    all_destroyed = counted == 0 and 0 <= destroyed < minimum
    if minimum != FEWEST or not (all_counted or all_destroyed):
        yield fault("online_minimum", counted=counted, destroyed=destroyed)


def _paper_faults(box: Subtotal) -> Iterator[Fault]:
    if not 0 <= box.online <= box.returned <= box.issued <= box.listed:
        figures = {name: getattr(box, name) for name in ("online", "returned", "issued", "listed")}
        yield fault("box_papers", box=box.name, **figures)
    if min(box.invalid, box.blank, box.valid) < 0:
        yield fault("box_invalid", box=box.name, invalid=box.invalid, blank=box.blank, returned=box.returned)
    if not all(map(is_hash, box.sheets)):
        yield fault("box_sheets", box=box.name)


def _vote_faults(box: Subtotal, bundle: Bundle) -> Iterator[Fault]:
    vote = bundle.content["vote"]
    if box.votes.keys() != set(vote["options"]):
        yield fault("box_options", box=box.name)
        return
    for option, number in box.votes.items():
        if not 0 <= number <= box.valid:
            yield fault("box_option", box=box.name, option=option, number=number, valid=box.valid)
    limits = [(post.seats, post.options) for post in posts_of(bundle)] or [(vote["seats"], vote["options"])]
    for seats, options in limits:
        number = sum(box.votes.get(option, 0) for option in options)
        if number > seats * box.valid:
            yield fault("box_too_many", box=box.name, number=number, seats=seats, valid=box.valid)
    if sum(box.votes.values()) < box.valid:
        yield fault("box_too_few", box=box.name, number=sum(box.votes.values()), valid=box.valid)

"""The figures of places. Withheld cases are known only by what they add to each community."""

from collections import defaultdict
from collections.abc import Iterator, Mapping

from qiaotou_verifier.cases import WITHHELD
from qiaotou_verifier.figures import Key, Ratio
from qiaotou_verifier.files import Object

UNKNOWN, CONFIDENTIAL = "unknown", "confidential"
Shares = Mapping[Key, Ratio]


def find_shares(published: Mapping[Key, Ratio], found: Mapping[Key, Ratio]) -> Shares:
    """Return each community's share of the withheld cases, which are published without a place.

    A share is what the `published` figure has beyond the one `found` in the events: 9/12 and 7/8 give 2/4.
    """
    shares: dict[Key, Ratio] = {}
    for key, own in found.items():
        scope, _, _ = key
        total = published.get(key, own)
        if scope == "community" and total != own:
            shares[key] = Ratio(total.numerator - own.numerator, total.denominator - own.denominator)
    return shares


def check_shares(shares: Shares, found: Mapping[Key, Ratio]) -> Iterator[str]:
    """Yield a fault for each impossible share, and where the shares do not add up to the withheld cases.

    The denominator of `intensity` counts grids and days, so withheld cases add nothing to it.
    """
    for key, (part, out_of) in shares.items():
        _, community, name = key
        is_possible = part >= 0 and (out_of == 0 if name == "intensity" else part <= out_of)
        has_withheld_cases = ("community", WITHHELD, name) in found
        if not (is_possible and key in found and has_withheld_cases):
            yield f"community {community} {name}: {part}/{out_of} cannot come from cases without a place"
    for (scope, group, name), ratio in found.items():
        if (scope, group) == ("community", WITHHELD):
            total = _add(*(share for (_, _, figure), share in shares.items() if figure == name))
            if total != (ratio.numerator, 0 if name == "intensity" else ratio.denominator):
                yield f"the communities' shares of {name} do not add up to the cases without a place"


def distribute(shares: Shares, found: Mapping[Key, Ratio]) -> dict[Key, Ratio]:
    """Return the figures with the withheld cases moved from their own group into the communities.

    Grids are left out, because nothing says which grid a withheld case is in.
    """
    whole: dict[Key, Ratio] = {}
    for key, ratio in found.items():
        scope, group, _ = key
        if scope != "grid" and group != WITHHELD:
            whole[key] = _add(ratio, shares[key]) if key in shares else ratio
    return whole


def add_up_streets(whole: Mapping[Key, Ratio], tree: list[Object]) -> dict[Key, Ratio]:
    """Return each street's figures as the sum of its communities'. A community in no street keeps its row."""
    streets = {each["code"] for each in tree if each["tier"] == "street"}
    street_of = {each["code"]: each["parent"] for each in tree if each["parent"] in streets}
    parts: dict[Key, list[Ratio]] = defaultdict(list)
    for (scope, group, name), ratio in whole.items():
        if scope == "community":
            parts["street", street_of.get(group, group), name].append(ratio)
    return {key: _add(*ratios) for key, ratios in parts.items()}


def _add(*ratios: Ratio) -> Ratio:
    return Ratio(sum(each.numerator for each in ratios), sum(each.denominator for each in ratios))

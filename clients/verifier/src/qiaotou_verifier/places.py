"""The figures of places. Withheld cases are known only by what they add to each community."""

from collections import defaultdict
from collections.abc import Iterator, Mapping

from qiaotou_verifier.cases import WITHHELD
from qiaotou_verifier.figures import Key, Ratio
from qiaotou_verifier.files import Object

UNKNOWN, CONFIDENTIAL = "unknown", "confidential"
Shares = Mapping[Key, Ratio]


def find_shares(said: Mapping[Key, Ratio], found: Mapping[Key, Ratio]) -> Shares:
    """Return by how much each community's published figure exceeds that of the cases published in it."""
    return {
        key: Ratio(said[key].numerator - own.numerator, said[key].denominator - own.denominator)
        for key, own in found.items()
        if key[0] == "community" and key in said and said[key] != own
    }


def check_shares(shares: Shares, found: Mapping[Key, Ratio]) -> Iterator[str]:
    """Yield where the communities' shares are not those of the withheld cases."""
    for key, (above, below) in shares.items():
        _, community, name = key
        is_possible = above >= 0 and (below == 0 if name == "intensity" else above <= below)
        if not is_possible or key not in found or ("community", WITHHELD, name) not in found:
            yield f"community {community} {name}: {above}/{below} cannot come from cases without a place"
    for (scope, group, name), ratio in found.items():
        if (scope, group) == ("community", WITHHELD):
            total = _add(*(share for key, share in shares.items() if key[2] == name))
            if total != (ratio.numerator, 0 if name == "intensity" else ratio.denominator):
                yield f"the communities' shares of {name} do not add up to the cases without a place"


def distribute(shares: Shares, found: Mapping[Key, Ratio]) -> dict[Key, Ratio]:
    """Return the figures with the withheld cases in their communities, and so without the grids."""
    return {
        key: _add(ratio, shares[key]) if key in shares else ratio
        for key, ratio in found.items()
        if key[0] != "grid" and key[1] != WITHHELD
    }


def add_up_streets(whole: Mapping[Key, Ratio], tree: list[Object]) -> dict[Key, Ratio]:
    """Return the figures by street. What lies in no street stands beside the streets."""
    streets = {each["code"] for each in tree if each["tier"] == "street"}
    street_of = {each["code"]: each["parent"] for each in tree if each["parent"] in streets}
    parts: dict[Key, list[Ratio]] = defaultdict(list)
    for (scope, group, name), ratio in whole.items():
        if scope == "community":
            parts["street", street_of.get(group, group), name].append(ratio)
    return {key: _add(*ratios) for key, ratios in parts.items()}


def _add(*ratios: Ratio) -> Ratio:
    return Ratio(sum(each.numerator for each in ratios), sum(each.denominator for each in ratios))

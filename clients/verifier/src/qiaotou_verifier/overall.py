"""The overall satisfaction: the return visits, and the sums of the merged reports' ratings.

Single ratings of merged reports are not published. Their sums are checked against the events and each other.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping

from qiaotou_verifier.cases import WITHHELD, Case
from qiaotou_verifier.figures import Key, Ratio, Terms
from qiaotou_verifier.files import Object

NAME = "overall_satisfaction"
_DISTRICT = ("district", "*")
_PARTS = ("street", "community", "department", "category")
_NOTHING = Ratio(0, 0)


def read_figures(lines: list[Object]) -> dict[Key, Ratio]:
    """Return the published figure of each group."""
    return {
        (each["scope"], each["group"], NAME): Ratio(each["numerator"], each["denominator"]) for each in lines
    }


def differences(
    lines: list[Object], whole: Mapping[Key, Ratio], cases: Iterable[Case], terms: Terms
) -> Iterator[str]:
    """Yield where the lines do not follow from the recomputed figures, or claim more than the cases allow."""
    groups = [(each["scope"], each["group"]) for each in lines]
    if groups != sorted(set(groups)):
        yield f"the lines of {NAME} do not stand in their order, each once"
    # The earlier formats have this figure for these scopes only.
    scopes = {"district", "community", "department", *(scope for scope, _ in groups)}
    for scope, group, name in sorted(whole):
        if name == "satisfaction" and scope in scopes and (scope, group) not in groups:
            yield f"{scope} {group} {NAME} is missing"
    raters = _count_raters(cases, terms)
    for (scope, group), line in zip(groups, lines, strict=True):
        visits = whole.get((scope, group, "satisfaction"), _NOTHING)
        most = raters[group] + raters[WITHHELD] if scope == "community" else sum(raters.values(), Counter())
        yield from (f"{scope} {group} {NAME}: {each}" for each in _check_line(line, visits, most))
    district = sum((_split(each) for each in lines if (each["scope"], each["group"]) == _DISTRICT), Counter())
    for scope in _PARTS:
        if not sum((_split(each) for each in lines if each["scope"] == scope), Counter()) <= district:
            yield f"{NAME}: the groups of {scope} have more ratings than the district"


def _count_raters(cases: Iterable[Case], terms: Terms) -> dict[str, Counter[str]]:
    """Return, by community, how many reports were ever merged, and how many of them were called fixed."""
    found: dict[str, Counter[str]] = defaultdict(Counter)
    for case in cases:
        found[terms.find_community(case.place)].update(
            merged=int(case.was_merged), confirmed=int(case.confirmed)
        )
    return found


def _split(line: Object) -> Counter[str]:
    """Return the good and the bad ones among the added ratings and among the replaced visits."""
    good = {f"{name}_good": line[f"{name}_satisfied"] for name in ("added", "replaced")}
    return Counter(
        good | {f"{name}_bad": line[name] - good[f"{name}_good"] for name in ("added", "replaced")}
    )


def _check_line(line: Object, visits: Ratio, most: Counter[str]) -> Iterator[str]:
    kept = Ratio(visits.numerator - line["replaced_satisfied"], visits.denominator - line["replaced"])
    own = Ratio(kept.numerator + line["added_satisfied"], kept.denominator + line["added"])
    if min(_split(line).values()) < 0 or not 0 <= kept.numerator <= kept.denominator:
        yield "its counts are not possible"
    elif (line["numerator"], line["denominator"], line["value"]) != (*own, own.value):
        yield (
            f"published {line['numerator']}/{line['denominator']} = {line['value']}, "
            f"recomputed {own.numerator}/{own.denominator} = {own.value}"
        )
    if line["added"] > most["merged"] or line["added_satisfied"] > most["confirmed"]:
        yield "it has more ratings than the merged reports can have given"

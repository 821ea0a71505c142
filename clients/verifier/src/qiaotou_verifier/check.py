"""All checks of a publication."""

from collections import Counter
from collections.abc import Iterator
from datetime import UTC, date, datetime, time, timedelta, timezone
from hashlib import sha256
from pathlib import Path
from typing import Any, NamedTuple

import rfc8785

from qiaotou_verifier import earlier_formats, merkle, overall, places
from qiaotou_verifier.cases import WITHHELD, Case, moment, read_cases
from qiaotou_verifier.figures import Key, Rank, Ratio, Terms, figures, rankings
from qiaotou_verifier.files import SATISFACTION, UNPLACED, Object, Publication

SHANGHAI = timezone(timedelta(hours=8))
_MOST_NAMED = 20
FIRST_EPOCH = 1


class Finding(NamedTuple):
    """One failure: the name of the check, and its subject."""

    check: str
    text: str


class Report(NamedTuple):
    """What was checked, and all failures."""

    findings: list[Finding]
    cases: int
    events: int
    figures: int
    seals: int
    log_size: int
    epoch: int
    totals: dict[str, Ratio]
    communities: dict[str, dict[str, Ratio]]
    ranks: list[Rank]

    @property
    def holds(self) -> bool:
        """Whether all checks have passed."""
        return not self.findings


class _Recomputed(NamedTuple):
    cases: list[Case]
    figures: dict[Key, Ratio]
    ranks: list[Rank]
    findings: list[Finding]


def verify(folder: Path, *, key: str | None = None) -> Report:
    """Recompute a publication; `key` (hex) is the district's published key.

    Raises: Unreadable.
    """
    publication = Publication(folder)
    recomputed = (_recompute_earlier_format if publication.is_earlier_format else _recompute)(publication)
    cases, whole = recomputed.cases, recomputed.figures
    findings = [
        *_check_signatures(publication, key),
        *_check_timelines(publication, cases),
        *recomputed.findings,
        *_check_seals(publication, cases),
        *_check_log(publication),
    ]
    return Report(
        findings=findings,
        cases=len(cases),
        events=len(publication.lines("events.jsonl")),
        figures=len(publication.lines("figures.jsonl")),
        seals=len(publication.lines("seals.jsonl")),
        log_size=len(publication.lines("log.jsonl")),
        epoch=int(publication.manifest.get("epoch", FIRST_EPOCH)),
        totals={name: ratio for (scope, _, name), ratio in whole.items() if scope == "district"},
        communities=_figures_by_community(whole),
        ranks=recomputed.ranks,
    )


def _recompute(publication: Publication) -> _Recomputed:
    """Recompute the figures and ranks from the events, and compare them with the published ones."""
    tree = publication.lines("places.jsonl")
    published = publication.lines("figures.jsonl")
    community_of = {each["code"]: each["parent"] for each in tree if each["tier"] == "grid"}
    terms = _read_terms(publication, community_of)
    cases = list(read_cases(publication.lines("events.jsonl")))
    ratings = [line for line in published if line["figure"] == overall.NAME]
    above_grids = {places.UNKNOWN, *(each["code"] for each in tree if each["tier"] != "grid")}
    groups = [(line["scope"], line["group"]) for line in ratings if _may_lack_cases(line, above_grids)]
    from_events = figures(cases, terms, also=groups)
    # The events give a withheld case no place, so each community's share comes from its published figures.
    shares = places.find_shares(_read_ratios(published), from_events)
    whole = places.distribute(shares, from_events)
    # The events lack the ratings of merged reports: take that figure as published, and check it below.
    whole |= {
        (scope, group, name): ratio
        for (scope, group, name), ratio in overall.read_figures(ratings).items()
        if (scope, group, "satisfaction") in whole
    }
    whole |= places.add_up_streets(whole, tree)
    listed_places = {WITHHELD, *above_grids, *terms.community_of}
    ranks = rankings(whole, terms)
    findings = [
        *(
            Finding("events", f"{each.number}: its place is not listed")
            for each in cases
            if each.place not in listed_places
        ),
        *_check_figures(publication, whole),
        *(Finding("figures", text) for text in places.check_shares(shares, from_events)),
        *(Finding("figures", text) for text in overall.differences(ratings, whole, cases, terms)),
        *_check_rankings(publication, ranks),
    ]
    return _Recomputed(cases, whole, ranks, findings)


def _may_lack_cases(rating_line: Object, above_grids: set[str]) -> bool:
    """Return whether a group may have figures although the events put no case in it.

    A place may have only withheld cases, and a department or a category only the ratings of merged reports.
    """
    if rating_line["scope"] == "community":
        return rating_line["group"] in {*above_grids, places.CONFIDENTIAL}
    return rating_line["scope"] in ("department", "category") and bool(rating_line["added"] > 0)


def _recompute_earlier_format(publication: Publication) -> _Recomputed:
    """Recompute a publication of the formats 1 to 3.

    These count the withheld cases as one more grid and community, and are checked that way. The figures and
    ranks that are returned have those cases in their real communities, as in the current format.
    """
    community_of = {each["grid"]: each["community"] for each in publication.lines("places.jsonl")}
    terms = _read_terms(publication, community_of)
    entries = publication.lines("events.jsonl")
    cases = list(read_cases(map(earlier_formats.convert_entry, entries)))
    from_events = figures(cases, terms)
    ratings = publication.lines(SATISFACTION)
    shares = _read_ratios(
        [each | {"scope": "community", "group": each["community"]} for each in publication.lines(UNPLACED)]
    )
    whole = places.distribute(shares, from_events)
    real_grids = {grid: community for grid, community in community_of.items() if grid != WITHHELD}
    # Intensity is per grid and day, so the extra grid must leave its denominator.
    intensity = ("district", "*", "intensity")
    whole[intensity] = Ratio(whole[intensity].numerator, len(real_grids) * terms.working_days)
    rating_faults = overall.differences(ratings, whole, cases, terms) if publication.has(SATISFACTION) else ()
    findings = [
        *(Finding("events", text) for text in earlier_formats.check_entries(entries, community_of)),
        *_check_figures(publication, from_events),
        *(Finding("figures", text) for text in (*places.check_shares(shares, from_events), *rating_faults)),
        *_check_rankings(publication, rankings(from_events, terms)),
    ]
    whole_with_ratings = whole | overall.read_figures(ratings)
    ranks = rankings(whole, terms._replace(community_of=real_grids))
    return _Recomputed(cases, whole_with_ratings, ranks, findings)


def _read_ratios(lines: list[Object]) -> dict[Key, Ratio]:
    return {
        (each["scope"], each["group"], each["figure"]): Ratio(each["numerator"], each["denominator"])
        for each in lines
    }


def _figures_by_community(found: dict[Key, Ratio]) -> dict[str, dict[str, Ratio]]:
    communities: dict[str, dict[str, Ratio]] = {}
    for (scope, group, name), ratio in found.items():
        if scope == "community" and group != places.CONFIDENTIAL:
            communities.setdefault(group, {})[name] = ratio
    return communities


def _read_terms(publication: Publication, community_of: dict[str, str]) -> Terms:
    manifest = publication.manifest
    return Terms(
        cut_off=moment(manifest["cut_off"]),
        working_days=int(manifest["working_days"]),
        minimum_volume=int(manifest["minimum_volume"]),
        community_of=community_of,
    )


def _check_signatures(publication: Publication, key: str | None) -> Iterator[Finding]:
    if key is not None and publication.manifest.get("key") != key:
        yield Finding("key", "the publication is signed by another key than the one given")
    if not publication.manifest_is_signed():
        yield Finding("manifest", "its signature does not hold")
    if not publication.head_is_signed():
        yield Finding("head", "its signature does not hold")
    for name in publication.changed_files():
        yield Finding("files", f"{name} is not the file that the manifest speaks of")


def _check_timelines(publication: Publication, cases: list[Case]) -> Iterator[Finding]:
    begin, end = (_start_of_day(publication.manifest[name]) for name in ("from", "to"))
    for case in cases:
        for fault in case.faults:
            yield Finding("events", f"{case.number}: {fault}")
        if not begin <= case.reported_at < end:
            yield Finding("events", f"{case.number}: it was not reported in the period")
    cut_off = moment(publication.manifest["cut_off"])
    late = [entry for entry in publication.lines("events.jsonl") if moment(entry["at"]) > cut_off]
    yield from (Finding("events", f"{each['number']}: an entry after the cut-off") for each in late)


def _check_figures(publication: Publication, found: dict[Key, Ratio]) -> Iterator[Finding]:
    said = publication.lines("figures.jsonl")
    keys = [(line["scope"], line["group"], line["figure"]) for line in said]
    if keys != sorted(keys) or len(set(keys)) < len(keys):
        yield Finding("figures", "they do not stand in their order, each once")
    yield from (Finding("figures", f"{' '.join(key)} is missing") for key in sorted(found.keys() - set(keys)))
    for key, line in zip(keys, said, strict=True):
        own = found.get(key)
        if own is None:
            yield Finding("figures", f"{' '.join(key)} belongs to nothing")
        elif (line["numerator"], line["denominator"], line["value"]) != (*own, own.value):
            yield Finding(
                "figures",
                f"{' '.join(key)}: published {line['numerator']}/{line['denominator']} = {line['value']}, "
                f"recomputed {own.numerator}/{own.denominator} = {own.value}",
            )


def _check_rankings(publication: Publication, ranks: list[Rank]) -> Iterator[Finding]:
    if publication.lines("rankings.jsonl") != [rank._asdict() for rank in ranks]:
        yield Finding("rankings", "they are not those that follow from the figures")


def _check_seals(publication: Publication, cases: list[Case]) -> Iterator[Finding]:
    sealed = publication.lines("seals.jsonl")
    archived = {case.case_id for case in cases if case.state == "archived"}
    in_log = {leaf["case_id"]: leaf["seal"] for leaf in publication.lines("log.jsonl")}
    for line in sealed:
        content = {name: line[name] for name in ("case_id", "commitments", "number")}
        if sha256(b"\0" + rfc8785.dumps(content)).hexdigest() != line["seal"]:
            yield Finding("seals", f"{line['number']}: the seal is not over its commitments")
        if in_log.get(line["case_id"]) != line["seal"]:
            yield Finding("seals", f"{line['number']}: the log does not hold this seal")
    ids = [line["case_id"] for line in sealed]
    places = {leaf["case_id"]: leaf["index"] for leaf in publication.lines("log.jsonl")}
    if [places.get(each, -1) for each in ids] != sorted(places.get(each, -1) for each in ids):
        yield Finding("seals", "they do not stand in the order of the log")
    counted = Counter(ids)
    if set(counted) - archived or any(number > 1 for number in counted.values()):
        yield Finding("seals", "there are seals of cases that are not archived, or one twice")
    missing = archived - set(counted)
    if missing & set(places):
        yield Finding("seals", f"{len(missing & set(places))} archived cases of the log have no seal here")


def _check_log(publication: Publication) -> Iterator[Finding]:
    leaves = publication.lines("log.jsonl")
    if [leaf["index"] for leaf in leaves] != list(range(len(leaves))):
        yield Finding("log", "its leaves do not count from 0 without a gap")
    root = merkle.root_of([_leaf_hash(leaf) for leaf in leaves]).hex()
    if (publication.head.get("size"), publication.head.get("root")) != (len(leaves), root):
        yield Finding("log", "its leaves do not lead to the signed root")


def _leaf_hash(leaf: Object) -> bytes:
    content: dict[str, Any] = {"case_id": leaf["case_id"], "seal": leaf["seal"]}
    return merkle.leaf_hash(rfc8785.dumps(content))


def _start_of_day(text: str) -> datetime:
    return datetime.combine(date.fromisoformat(text), time(), SHANGHAI).astimezone(UTC)


def shown(findings: list[Finding]) -> Iterator[str]:
    """Yield the findings as lines of text, with a limited number of lines per check."""
    for check, number in Counter(each.check for each in findings).items():
        named = [each.text for each in findings if each.check == check][:_MOST_NAMED]
        yield from (f"{check}: {text}" for text in named)
        if number > len(named):
            yield f"{check}: and {number - len(named)} more"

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
    tree, said = publication.lines("places.jsonl"), publication.lines("figures.jsonl")
    terms = _read_terms(
        publication, {each["code"]: each["parent"] for each in tree if each["tier"] == "grid"}
    )
    cases = list(read_cases(publication.lines("events.jsonl")))
    ratings = [line for line in said if line["figure"] == overall.NAME]
    above_grids = {places.UNKNOWN, *(each["code"] for each in tree if each["tier"] != "grid")}
    # A group may have only withheld cases, or only the ratings of merged reports.
    groups = [
        (line["scope"], line["group"])
        for line in ratings
        if (line["scope"] == "community" and line["group"] in {*above_grids, places.CONFIDENTIAL})
        or (line["scope"] in ("department", "category") and line["added"] > 0)
    ]
    found = figures(cases, terms, groups)
    shares = places.find_shares(_read_ratios(said), found)
    whole = places.distribute(shares, found)
    whole |= {
        key: ratio
        for key, ratio in overall.read_figures(ratings).items()
        if (*key[:2], "satisfaction") in whole
    }
    whole |= places.add_up_streets(whole, tree)
    known = {WITHHELD, *above_grids, *terms.community_of}
    ranks = rankings(whole, terms)
    findings = [
        *(
            Finding("events", f"{each.number}: its place is not listed")
            for each in cases
            if each.place not in known
        ),
        *_check_figures(publication, whole),
        *(Finding("figures", text) for text in places.check_shares(shares, found)),
        *(Finding("figures", text) for text in overall.differences(ratings, whole, cases, terms)),
        *_check_rankings(publication, ranks),
    ]
    return _Recomputed(cases, whole, ranks, findings)


def _recompute_earlier_format(publication: Publication) -> _Recomputed:
    """Recompute a publication that has the withheld cases in a grid and a community of their own."""
    grids = {each["grid"]: each["community"] for each in publication.lines("places.jsonl")}
    terms, entries = _read_terms(publication, grids), publication.lines("events.jsonl")
    cases = list(read_cases(map(earlier_formats.convert_entry, entries)))
    found, ratings = figures(cases, terms), publication.lines(SATISFACTION)
    shares = _read_ratios(
        [each | {"scope": "community", "group": each["community"]} for each in publication.lines(UNPLACED)]
    )
    whole = places.distribute(shares, found)
    real = terms._replace(community_of={grid: above for grid, above in grids.items() if grid != WITHHELD})
    intensity = ("district", "*", "intensity")
    whole[intensity] = Ratio(whole[intensity].numerator, len(real.community_of) * terms.working_days)
    wrong = overall.differences(ratings, whole, cases, terms) if publication.has(SATISFACTION) else ()
    findings = [
        *(Finding("events", text) for text in earlier_formats.check_entries(entries, grids)),
        *_check_figures(publication, found),
        *(Finding("figures", text) for text in (*places.check_shares(shares, found), *wrong)),
        *_check_rankings(publication, rankings(found, terms)),
    ]
    return _Recomputed(cases, whole | overall.read_figures(ratings), rankings(whole, real), findings)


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

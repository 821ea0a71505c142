"""Measures how the product handles short calls: categories, departments, needless merges and searches."""

import time
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime

from services.intake.suggestion.suggesting import Suggester
from tools.bench.texts.district import Answer, District, Row
from tools.bench.texts.shares import format_share

_PER_GRID, _FIRST_LESSON, _FIRST_RESULTS = 20, 200, 10
_SETTLED_S = 15.0


def measure(
    district: District, learn: Sequence[Row], ask: Sequence[Row], searches: Mapping[str, str]
) -> Iterator[str]:
    """Yield one line for each figure. Calls that share a grid have nothing to do with each other."""
    rows = sorted(ask, key=lambda row: not row["category"])
    groups = [rows[start : start + _PER_GRID] for start in range(0, len(rows), _PER_GRID)]
    filed = district.file(groups)
    waiting = district.triage(filed)
    yield f"unrelated calls offered a merge: {format_share([bool(item['similar']) for item, _ in waiting])}"
    yield from (_score_search(district, filed, code, words) for code, words in searches.items())
    yield f"category, nothing learned: {_score_categories(waiting)}"
    names = {each["code"]: each["name_zh"] for each in district.get("/reference/categories")["items"]}
    labelled = [row for row in learn if row["category"]]
    for start, end in ((0, _FIRST_LESSON), (_FIRST_LESSON, len(labelled))):
        district.teach(labelled[start:end], "问题类别", lambda row: names[row["category"].split()[0]])
        yield f"category, {end} learned: {_score_categories(district.triage(filed))}"
    codes = _teach_departments(district, learn)
    hits = [
        [each == codes.get(row["label"]) for each in item["departments"]]
        for item, row in district.triage(filed)
    ]
    yield f"department, {len(learn)} learned: {_format_ranks(hits)}"
    yield _measure_speed(district, ask)
    district.clear_desk()
    yield _score_automatic_dispatch(district, groups, codes)


def _format_ranks(hits: Sequence[Sequence[bool]]) -> str:
    """Say how often the first suggestion is right, and how often any is; `hits` has a list for each call."""
    first, among_three = [any(each[:1]) for each in hits], [any(each) for each in hits]
    return f"first {format_share(first)}, among three {format_share(among_three)}"


def _score_categories(waiting: Sequence[tuple[Answer, Row]]) -> str:
    """Score the suggested categories of the waiting cases whose rows list the right ones."""
    labelled = [(item["suggestions"], row["category"].split()) for item, row in waiting if row["category"]]
    return _format_ranks([[each["category"] in right for each in suggested] for suggested, right in labelled])


def _score_search(district: District, filed: Mapping[str, Row], code: str, words: str) -> str:
    """Score a search for `words` that should find the calls of the category `code`.

    It should find every call with `code` as its first label, and its first results should have `code` as one
    of their labels. Calls without a label are ignored.
    """
    found = [each["case_id"] for each in district.search(words)]
    labels = {case_id: row["category"].split() for case_id, row in filed.items() if row["category"]}
    recall = format_share([case_id in found for case_id, codes in labels.items() if codes[0] == code])
    first = [code in labels[case_id] for case_id in found if case_id in labels][:_FIRST_RESULTS]
    return f"search {words}: finds {recall}; relevant among the first labelled results {format_share(first)}"


def _teach_departments(district: District, learn: Sequence[Row]) -> dict[str, str]:
    """Add a department for each label and import its cases; return their codes by label."""
    names = {
        label: f"第{at}承办处" for at, label in enumerate(sorted({row["label"] for row in learn}), start=1)
    }
    codes = {
        label: district.post("operator", "/departments", {"name_zh": names[label]})["code"] for label in names
    }
    district.teach(learn, "承办单位", lambda row: names[row["label"]])
    return codes


def _measure_speed(district: District, rows: Sequence[Row]) -> str:
    suggester, spent_ms = Suggester(), []
    with district.database.reading() as connection:
        suggester.refresh(connection, datetime.now(UTC).date())
    for row in rows:
        began = time.thread_time()
        suggester.suggest_categories(row["text"])
        suggester.suggest_departments(row["text"])
        spent_ms.append(1000 * (time.thread_time() - began))
    return f"CPU of a suggestion: mean {sum(spent_ms) / len(rows):.1f} ms, at most {max(spent_ms):.1f} ms"


def _score_automatic_dispatch(
    district: District, groups: Sequence[Sequence[Row]], codes: Mapping[str, str]
) -> str:
    """Report the calls with automatic dispatch on; say how many it dispatches, and how many of them rightly.

    `codes` has the departments' codes by label.
    """
    district.post("dispatcher", "/automatic-dispatch", {"enabled": True})
    filed = district.file(groups)
    # Dispatching has finished once the list stops changing.
    previous = None
    while (latest := district.get("/automatic-dispatch/cases")["items"]) != previous:
        previous = latest
        time.sleep(_SETTLED_S)
    leads = {each["case_id"]: each["lead"] for each in latest}
    right = [lead == codes.get(filed[case_id]["label"]) for case_id, lead in leads.items()]
    dispatched = [each in leads for each in filed]
    return f"dispatched automatically: {format_share(dispatched)}, rightly {format_share(right)}"

"""Trains linear support vector machines with scikit-learn. No service imports this (ADR 0054)."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import numpy as np
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.linear_model import LogisticRegression
from sklearn.svm import LinearSVC

from services.intake.suggestion.linear import WEIGHT_STEPS, LinearModel, extract_features
from services.intake.suggestion.repository import MIN_CASES_FOR_DEPARTMENTS, PRECISIONS, Models, Threshold

# A text and its label.
Examples = Sequence[tuple[str, str]]

_MAX_FEATURES = 30_000
# A category with so many cases no longer needs its sample words.
_ENOUGH_CASES = 50
# A threshold is chosen on the newest cases, and must let enough of them pass to mean something.
_RECENT, _MIN_PASSING, _FOLDS = 5_000, 50, 5
# With this factor on scores, the first guess's share is about how often it is right.
_SHARPNESS = 7.0


def train(categories: Examples, departments: Examples, samples: Mapping[str, str]) -> Models:
    """Train both models on examples, newest first; `samples` has the sample words of each category."""
    by_category = _remove_repeats(categories)
    cases = Counter(label for _, label in by_category)
    words = [
        (word, code) for code in samples if cases[code] < _ENOUGH_CASES for word in samples[code].split()
    ]
    is_enough = len(_remove_repeats(departments)) >= MIN_CASES_FOR_DEPARTMENTS
    return Models(
        categories=_train_model([*by_category, *words] if by_category else ()),
        departments=_train_model(departments if is_enough else ()),
        category_cases=len(categories),
        department_cases=len(departments),
        thresholds=_find_thresholds(departments) if is_enough else {},
    )


def _remove_repeats(examples: Examples) -> Examples:
    """Remove repeated examples, so that a matter that was reported fifty times counts once."""
    found: dict[tuple[int, str], tuple[str, str]] = {}
    for text, label in examples:
        if features := extract_features(text):
            found.setdefault((hash(tuple(features)), label), (text, label))
    return list(found.values())


def _build_vectoriser() -> Any:
    return TfidfVectorizer(analyzer=extract_features, sublinear_tf=True, max_features=_MAX_FEATURES)


def _fit(vectors: Any, labels: Any) -> tuple[Any, Any, Any]:
    """Return the distinct labels, the weights by feature and label, and the intercepts."""
    machine = LinearSVC(C=0.7, dual=True, random_state=0).fit(vectors, labels)
    # Of two labels, scikit-learn scores only the second.
    signs = np.array([-1, 1]) if len(machine.coef_) == 1 else 1
    return machine.classes_, machine.coef_.T * signs, machine.intercept_ * signs


def _train_model(examples: Examples) -> LinearModel:
    if len({label for _, label in examples}) <= 1:
        return LinearModel()
    vectoriser = _build_vectoriser()
    limit = np.iinfo(np.int16).max
    vectors = vectoriser.fit_transform(text for text, _ in examples)
    labels, weights, intercepts = _fit(vectors, [label for _, label in examples])
    return LinearModel(
        labels=tuple(labels.tolist()),
        intercepts=tuple(intercepts.tolist()),
        features=vectoriser.get_feature_names_out().astype(np.uint32).tobytes(),
        rarities=vectoriser.idf_.astype(np.float32).tobytes(),
        weights=np.rint(weights * WEIGHT_STEPS).clip(-limit, limit).astype(np.int16).tobytes(),
        sharpness=_SHARPNESS,
    )


def _find_thresholds(examples: Examples) -> dict[int, Threshold]:
    """Return the lowest margin that reaches each precision, by cross-validation.

    Repeated examples are kept, because new reports repeat too. Each fold is a period of time, so that a burst
    of reports is not used to judge itself.
    """
    vectors = _build_vectoriser().fit_transform(text for text, _ in examples)
    truth = np.array([label for _, label in examples])
    position = np.arange(len(examples))
    judged: list[tuple[float, bool]] = []
    for period in np.array_split(position[:_RECENT], _FOLDS):
        held = np.isin(position, period)
        if len(set(truth[~held])) <= 1:
            return {}
        labels, weights, intercepts = _fit(vectors[~held], truth[~held])
        scores = vectors[held] @ weights + intercepts
        ranked = np.sort(scores)
        judged += zip(
            ranked[:, -1] - ranked[:, -2], labels[scores.argmax(axis=1)] == truth[held], strict=True
        )
    margins, right = np.array(sorted(judged, reverse=True)).T
    return dict(_find_lowest_margins(margins, right))


def _find_lowest_margins(margins: Any, right: Any) -> Iterator[tuple[int, Threshold]]:
    """Yield the threshold for each precision that is reached; `margins` are sorted, the widest first.

    A fitted logistic curve decides (Platt scaling), because the counted precision depends on a handful of
    mistakes and would make a threshold jump between trainings. The count overrules the curve only if it is
    more than a standard error below the target.
    """
    passing = np.arange(1, len(right) + 1)
    column = margins[:, None]
    is_mixed = 0 < right.mean() < 1
    likely = LogisticRegression().fit(column, right).predict_proba(column)[:, 1] if is_mixed else right
    expected, counted = likely.cumsum() / passing, right.cumsum() / passing
    for percent in PRECISIONS:
        target = percent / 100
        error = np.sqrt(target * (1 - target) / passing)
        enough = passing[(expected >= target) & (counted >= target - error) & (passing >= _MIN_PASSING)]
        if most := int(enough.max(initial=0)):
            yield percent, Threshold(margin=float(margins[most - 1]), share=most / len(right))

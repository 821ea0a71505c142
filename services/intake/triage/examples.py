"""The cases that suggestions learn from: the district's own and its imported history, newest first."""

from hashlib import sha256

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.local_time import to_local_day
from services.intake.case.model.states import By, State, Step
from services.intake.reference.meanings import Meanings, index_meanings, list_meaning_keys
from services.intake.suggestion.linear import READ_CHARACTERS
from services.intake.suggestion.suggesting import build_samples, is_suggested, load_categories_in_force

_PARAMETERS = {
    "most": 20_000,
    "characters": READ_CHARACTERS,
    "completed": [State.ANSWERED, State.CHECKED, State.CLOSED, State.ARCHIVED],
    "choices": [Step.CLASSIFY, Step.CORRECT_CATEGORY, Step.SETTLE_ON_SPOT],
    "completion": Step.ORDER_COMPLETED,
    "report": Step.REPORT,
    "staff": [By.DISPATCHER, By.GRID_WORKER, By.CLERK, By.HOTLINE],
}
# Staff know the categories. A resident's choice counts once the work is done, and a program's never does.
_CATEGORIES = sa.text("""
(SELECT left(text, :characters), category FROM cases AS c
WHERE category = ANY(:codes) AND category || '/' || (stated_traits ->> 'meaning') = ANY(:meanings)
AND aside_at IS NULL AND EXISTS (
    SELECT FROM case_timeline AS entry
    WHERE entry.case_id = c.case_id AND entry.detail ->> 'category' = c.category AND (
        entry.step = ANY(:choices) AND entry.role = ANY(:staff)
        OR entry.step = :report AND (entry.role = ANY(:staff) OR c.state = ANY(:completed))
    )
) ORDER BY reported_at DESC LIMIT :most)
UNION ALL
(SELECT left(text, :characters), category_code FROM historical_case
WHERE category_code || '/' || meaning = ANY(:meanings)
ORDER BY reported_on DESC NULLS LAST, key LIMIT :most)
LIMIT :most
""")
_DEPARTMENTS = sa.text("""
(SELECT left(text, :characters), lead FROM cases WHERE lead IS NOT NULL AND state = ANY(:completed)
ORDER BY reported_at DESC LIMIT :most)
UNION ALL
(SELECT left(text, :characters), lead FROM historical_case WHERE lead IS NOT NULL
ORDER BY reported_on DESC NULLS LAST, key LIMIT :most)
LIMIT :most
""")
_LATEST = sa.text("""
SELECT (
    SELECT txid FROM case_timeline WHERE step = ANY(:choices) OR step = :completion ORDER BY txid DESC LIMIT 1
), sum(cases), max(removed_at) FROM history_import
""")


def load_category_examples(connection: Connection, meanings: Meanings) -> list[tuple[str, str]]:
    """Return texts with their final category, if they got it in one of `meanings`."""
    params = _PARAMETERS | {"codes": [*meanings], "meanings": list_meaning_keys(meanings)}
    return [(row[0], row[1]) for row in connection.execute(_CATEGORIES, params)]


def load_department_examples(connection: Connection) -> list[tuple[str, str]]:
    """Return texts with the department that has completed the work."""
    return [(row[0], row[1]) for row in connection.execute(_DEPARTMENTS, _PARAMETERS)]


def load_labels(connection: Connection) -> tuple[dict[str, str], dict[str, int]]:
    """Return the sample words and the meanings of the categories that are suggested."""
    in_force = load_categories_in_force(connection, to_local_day(cell_now(connection))).values()
    categories = [each for each in in_force if is_suggested(each)]
    return build_samples(categories), index_meanings(categories)


def compute_marker(connection: Connection) -> str | None:
    """Return a value that changes with the examples and the categories; None while there is no example."""
    latest = tuple(connection.execute(_LATEST, _PARAMETERS).one())
    return sha256(repr((latest, load_labels(connection))).encode()).hexdigest() if any(latest) else None

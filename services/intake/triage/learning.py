"""The background job that trains category suggestions on cases classified by people."""

from collections import defaultdict

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.yielding import YieldingList
from services.intake.case.lifecycle import By, Step
from services.intake.case.timeline_feed import WITHIN, TimelineReader, Window
from services.intake.suggestion.bayes import CategoryCounts
from services.intake.suggestion.models import cursor
from services.intake.suggestion.suggesting import CategoryCountsStore

# Each category is written once a window, however many of its cases there are.
_BATCH = 20_000
FOLLOWER = TimelineReader(cursor)
# The rule follows the category that a reporter names. Staff know the categories; residents may err.
_STAFF = (By.GRID_WORKER, By.CLERK, By.HOTLINE)
_CLASSIFIED = sa.text(f"""
SELECT entry.detail ->> 'category', cases.text
FROM case_timeline AS entry JOIN cases ON cases.case_id = entry.case_id
WHERE {WITHIN} AND entry.step = ANY(:steps) AND (entry.role <> :rule OR cases.reported_by = ANY(:staff))
""")  # noqa: S608 - our own words


def learn_all(database: Database) -> None:
    """Train on all classifications committed since the last run."""
    FOLLOWER.read_on(database, _train_on_window, most=_BATCH)


def _train_on_window(uow: UnitOfWork, window: Window) -> bool:
    """Add a window's classified texts to the training counts; return whether there were any."""
    texts = _classified_texts(uow.connection, window)
    store = uow.store(CategoryCountsStore)
    for category, new_texts in texts.items():
        counts = store.get(category) or CategoryCounts(category=category)
        store.put(category, counts.with_texts(YieldingList(new_texts)))
    return bool(texts)


def _classified_texts(connection: Connection, window: Window) -> dict[str, list[str]]:
    """Return the texts of the cases that people classified within a window, by category."""
    params = {
        **window._asdict(),
        "steps": [Step.CLASSIFY, Step.CORRECT_CATEGORY, Step.SETTLE_ON_SPOT],
        "rule": By.RULE,
        "staff": list(_STAFF),
    }
    found: dict[str, list[str]] = defaultdict(list)
    for category, text in connection.execute(_CLASSIFIED, params):
        found[category].append(text)
    return found

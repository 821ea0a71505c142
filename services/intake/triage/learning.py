"""The step in the background that learns from cases which people have classified."""

from collections import defaultdict

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.yielding import YieldingList
from services.intake.case.lifecycle import By, Step
from services.intake.case.timeline_feed import WITHIN, Follower, Window
from services.intake.suggestion.bayes import Learned
from services.intake.suggestion.models import cursor
from services.intake.suggestion.suggesting import LearnedStore

# Each category is written once a window, however many of its cases there are.
_BATCH = 20_000
FOLLOWER = Follower(cursor)
# The rule follows the category that a reporter names. Staff know the categories; residents may err.
_STAFF = (By.GRID_WORKER, By.CLERK, By.HOTLINE)
_CLASSIFIED = sa.text(f"""
SELECT entry.detail ->> 'category', cases.text
FROM case_timeline AS entry JOIN cases ON cases.case_id = entry.case_id
WHERE {WITHIN} AND entry.step = ANY(:steps) AND (entry.role <> :rule OR cases.reported_by = ANY(:staff))
""")  # noqa: S608 - our own words


def learn_all(database: Database) -> None:
    """Learn from everything that has been settled."""
    FOLLOWER.read_on(database, _learn, most=_BATCH)


def _learn(uow: UnitOfWork, window: Window) -> bool:
    texts = _classified(uow.connection, window)
    store = uow.store(LearnedStore)
    for category, said in texts.items():
        known = store.get(category) or Learned(category=category)
        store.put(category, known.with_texts(YieldingList(said)))
    return bool(texts)


def _classified(connection: Connection, window: Window) -> dict[str, list[str]]:
    """Return the texts of the cases that people classified within a window, by category."""
    given = {
        **window._asdict(),
        "steps": [Step.CLASSIFY, Step.SETTLE_ON_SPOT],
        "rule": By.RULE,
        "staff": list(_STAFF),
    }
    found: dict[str, list[str]] = defaultdict(list)
    for category, text in connection.execute(_CLASSIFIED, given):
        found[category].append(text)
    return found

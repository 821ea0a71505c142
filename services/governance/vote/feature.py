"""Votes, from the draft to the signed bundle."""

import sqlalchemy as sa

from chassis.crypto.signing import load_signing_key
from chassis.crypto.vote_keys import load_vote_keys
from chassis.data.engine import Database
from chassis.features import NAMES_STAFF, AfterChanges, Every, Feature, WhenDue, impersonal, kept
from services.governance.vote import (
    ballot_box,
    casting_handlers,
    handlers,
    paper_handlers,
    paper_queries,
    queries,
    result_handlers,
    stalled_recalls,
    timers,
    todos,
)
from services.governance.vote.bundle import queries as bundle_queries
from services.governance.vote.bundle import timers as bundle_timers
from services.governance.vote.late_papers import handlers as late_papers_handlers
from services.governance.vote.matters import MATTERS
from services.governance.vote.polling import box_handlers, box_queries


def _sign_bundles(database: Database) -> None:
    """Sign the bundle of every vote that was counted."""
    bundle_timers.sign_all(database, load_signing_key())


# Only the opening, the end of online voting and the closing are due to the second.
_NEXT_STEP = sa.text("""
SELECT min(CASE
    WHEN state = 'noticed' THEN opens_at
    WHEN online_until > cell_now() THEN least(online_until, closes_at)
    ELSE closes_at
END)
FROM vote WHERE state IN ('noticed', 'open', 'extended')
""")

VOTES = Feature(
    commands=(
        *handlers.COMMANDS,
        *casting_handlers.COMMANDS,
        *paper_handlers.COMMANDS,
        *late_papers_handlers.COMMANDS,
        *result_handlers.COMMANDS,
        *box_handlers.COMMANDS,
    ),
    queries=(*queries.QUERIES, *bundle_queries.QUERIES, *paper_queries.QUERIES, *box_queries.QUERIES),
    events=handlers.EVENTS,
    timers=(
        WhenDue("run_votes", timers.run_all, wakes_at=_NEXT_STEP),
        Every("remind_of_counts", timers.remind_all, seconds=60.0),
        Every("pass_stalled_recalls", stalled_recalls.pass_to_district, seconds=60.0),
        AfterChanges("sign_bundles", _sign_bundles, seconds=1.0),
        Every("destroy_vote_keys", ballot_box.destroy_spent_keys, seconds=60.0, eager=True),
    ),
    tables=(
        kept("late_papers", "open_ballot", "polling", "roll_entry"),
        kept(
            "bundle_part",
            "mandate",
            "objection",
            "paper_slip",
            "participation",
            "vote",
            why="a published result must stay open to checking",
        ),
        kept("hand_in_correction", "hand_out", "vote_correction", "vote_timeline", why=NAMES_STAFF),
        impersonal("ballot", "ballot_box", "bundle", "clear_ballot", "roll"),
    ),
    matters=MATTERS,
    startup_checks=(load_signing_key, load_vote_keys),
    todos=todos.TODOS,
)

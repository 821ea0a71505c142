"""The timer of automatic hearings: it assigns seats when registration ends, and starts the day's check-in."""

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from services.governance.hearing import automatic, reads
from services.governance.hearing.handlers import take_automatic_steps
from services.governance.hearing.repository import Hearings

_MAY_BE_DUE = """
WHERE automatic AND (state = 'registration' AND registration_until <= %(now)s
                     OR state = 'seats_locked' AND held_at - interval '1 day' <= %(now)s)
ORDER BY id
"""
NEXT_STEP = sa.text("""
SELECT min(CASE state WHEN 'registration' THEN registration_until ELSE held_at - interval '1 day' END)
FROM hearing WHERE automatic AND state IN ('registration', 'seats_locked')
""")


def run_all(database: Database) -> None:
    """Take the steps that are due, each hearing in a transaction of its own."""
    with database.reading() as connection:
        now = cell_now(connection)
        due = [
            each.id
            for each in Hearings.read(connection, _MAY_BE_DUE, {"now": now})
            if automatic.take_due_step(each, reads.list_registrations(connection, each.id), now=now)
        ]
    for hearing_id in due:
        with database.writing(Context.for_system()) as uow:
            hearing = uow.store(Hearings).get(hearing_id)
            assert hearing is not None, "hearings are never deleted"
            take_automatic_steps(hearing, uow)

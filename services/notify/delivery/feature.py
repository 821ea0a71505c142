"""People's preferences, and the deliveries that registry is asked to send."""

import sqlalchemy as sa

from chassis.features import ONLY_IDS, Every, Feature, NoOpenMatters, erased, kept
from services.notify.delivery import deceased, handlers, preferences
from services.notify.hooks import DELETE_ROWS

_NEXT_DELIVERY = sa.text("SELECT min(send_at) FROM planned_delivery")

DELIVERY = Feature(
    commands=preferences.COMMANDS,
    queries=preferences.QUERIES,
    events=(*handlers.EVENTS, *deceased.EVENTS),
    timers=(Every("hand_over_deliveries", handlers.hand_over, seconds=2.0, wakes_at=_NEXT_DELIVERY),),
    tables=(erased("planned_delivery", "preference"), kept("reach", "deceased", why=ONLY_IDS)),
    hooks=(
        DELETE_ROWS.attach(
            "DELETE FROM planned_delivery WHERE person = ANY(:ids)",
            "DELETE FROM preference WHERE person = ANY(:ids)",
        ),
    ),
    matters=NoOpenMatters("Nothing is sent to the dead, and a deletion removes what was still to be sent."),
)

"""What deaths, moves and other changes do to hearings."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="place at a hearing",
        owner="residents' committee",
        asks=(Change.DEATH, Change.MOVE_TO_OTHER_COMMUNITY, Change.MOVE_AWAY, Change.DELETION),
        follows=(Change.DEATH_UNDONE, Change.REORGANISATION),
        stays=(Change.MOVE_IN_COMMUNITY, Change.BUILDING_TRANSFER, Change.STAFF_DEPARTURE),
        note="The registration is flagged and keeps its place in the draw, which must stay reproducible. The "
        "dead are not registered or checked in. The chair is whoever acts for the committee.",
    ),
)

"""What deaths, moves and other changes do to Party work."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="Party member's offer",
        owner="Party secretary",
        ends=(Change.DEATH, Change.MOVE_TO_OTHER_COMMUNITY, Change.MOVE_AWAY, Change.DELETION),
        follows=(Change.DEATH_UNDONE, Change.BUILDING_TRANSFER, Change.REORGANISATION),
        stays=(Change.MOVE_IN_COMMUNITY, Change.STAFF_DEPARTURE),
        note="An offer is to the member's own community, so a member who moves to another makes a new one "
        "there. The record of their service is kept for a year.",
    ),
    Matter(
        name="Party secretary's post",
        owner="district centre",
        ends=(Change.STAFF_DEPARTURE, Change.REORGANISATION),
        stays=(
            Change.DEATH,
            Change.DEATH_UNDONE,
            Change.MOVE_IN_COMMUNITY,
            Change.MOVE_TO_OTHER_COMMUNITY,
            Change.MOVE_AWAY,
            Change.DELETION,
            Change.BUILDING_TRANSFER,
        ),
        note="The post belongs to a member of staff, and ends when they no longer work for the unit. The "
        "plan of a reorganisation names the secretaries. Offers wait for the next secretary.",
    ),
)

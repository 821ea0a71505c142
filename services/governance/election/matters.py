"""What deaths, moves and other changes do to elections."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="seat on an election committee",
        owner="election committee and district centre",
        asks=(
            Change.DEATH,
            Change.MOVE_TO_OTHER_COMMUNITY,
            Change.MOVE_AWAY,
            Change.DELETION,
            Change.REORGANISATION,
        ),
        follows=(Change.DEATH_UNDONE,),
        stays=(Change.MOVE_IN_COMMUNITY, Change.BUILDING_TRANSFER, Change.STAFF_DEPARTURE),
        note="The member is flagged until the chair or the district records that they have left. The "
        "district is asked to call off the election of a dissolved community.",
    ),
)

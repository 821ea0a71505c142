"""What deaths, moves and other changes do to votes."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="candidacy",
        owner="residents' committee or election committee",
        asks=(Change.DEATH, Change.MOVE_TO_OTHER_COMMUNITY, Change.MOVE_AWAY, Change.DELETION),
        follows=(Change.DEATH_UNDONE, Change.REORGANISATION),
        stays=(Change.MOVE_IN_COMMUNITY, Change.BUILDING_TRANSFER, Change.STAFF_DEPARTURE),
        note="The candidate is flagged until the organisers withdraw them, and the dead cannot be named. A "
        "frozen roll never changes, and ballots that were cast are counted.",
    ),
    Matter(
        name="mandate to vote",
        owner="residents' committee or election committee",
        asks=(Change.DEATH, Change.DELETION),
        follows=(Change.DEATH_UNDONE, Change.REORGANISATION),
        stays=(
            Change.MOVE_IN_COMMUNITY,
            Change.MOVE_TO_OTHER_COMMUNITY,
            Change.MOVE_AWAY,
            Change.BUILDING_TRANSFER,
            Change.STAFF_DEPARTURE,
        ),
        note="No ballot is taken from or for the dead. An unused mandate is flagged until it is revoked, and "
        "its giver is told if the holder has died. Those who move stay on the frozen roll.",
    ),
)

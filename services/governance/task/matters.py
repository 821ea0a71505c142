"""What deaths, moves and other changes do to tasks."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="task for a community",
        owner="residents' committee",
        follows=(Change.REORGANISATION,),
        stays=(
            Change.DEATH,
            Change.DEATH_UNDONE,
            Change.MOVE_IN_COMMUNITY,
            Change.MOVE_TO_OTHER_COMMUNITY,
            Change.MOVE_AWAY,
            Change.DELETION,
            Change.BUILDING_TRANSFER,
            Change.STAFF_DEPARTURE,
        ),
        note="A task is given to a committee and names no person. It goes to the heir of a dissolved "
        "community, with its money.",
    ),
)

"""What the changes in a person's life or in the district do to an open work order."""

from chassis.features import Matter
from contracts.changes import BOUNDARY_CHANGES, DEATHS, LOCAL_MOVES, Change

MATTERS = (
    Matter(
        name="work order",
        owner="its department",
        follows=BOUNDARY_CHANGES,
        asks=(Change.STAFF_DEPARTURE,),
        stays=(*DEATHS, *LOCAL_MOVES, Change.MOVE_AWAY, Change.DELETION),
        note=(
            "An order goes wherever its case goes, and its page shows what the case knows of its persons. If "
            "the assignee leaves, the order goes back to the unit, which is asked to assign it again."
        ),
    ),
)

"""What the changes in a person's life or in the district do to an open report."""

from chassis.features import Matter
from contracts.changes import BOUNDARY_CHANGES, DEATHS, LOCAL_MOVES, Change

MATTERS = (
    Matter(
        name="report",
        owner="the staff of its place, and its lead department",
        follows=BOUNDARY_CHANGES,
        stays=(*DEATHS, *LOCAL_MOVES, Change.MOVE_AWAY, Change.DELETION, Change.STAFF_DEPARTURE),
        note=(
            "A report belongs to its place, and goes with its building; so does the danger of a missed "
            "check-in. It never waits for a reporter who has died, left, been deleted or left a post: an "
            "open question goes back to the dispatcher, and the return visit can be closed without a call. "
            "Only the guidance centre learns this of a confidential reporter."
        ),
    ),
)

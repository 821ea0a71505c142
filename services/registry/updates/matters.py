"""What deaths, moves and changes of boundaries do to the updates that wait."""

from chassis.features.matters import Matter
from contracts.changes import BOUNDARY_CHANGES, LOCAL_MOVES, Change

MATTERS = (
    Matter(
        name="register update",
        owner="service centre",
        follows=(Change.DEATH_UNDONE, *LOCAL_MOVES, *BOUNDARY_CHANGES),
        asks=(Change.DEATH, Change.MOVE_AWAY),
        ends=(Change.DELETION,),
        stays=(Change.STAFF_DEPARTURE,),
        note="A reported death, number or care need goes with its person, and any update with its building. "
        "If the person has died or left, the clerk sees that beside the update and decides. An update about "
        "a whole household only loses a deleted member. It outlasts the worker who handed it in.",
    ),
)

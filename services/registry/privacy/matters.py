"""What deaths, moves and other changes do to data requests."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="data request",
        owner="service centre",
        follows=(
            Change.DEATH_UNDONE,
            Change.MOVE_TO_OTHER_COMMUNITY,
            Change.BUILDING_TRANSFER,
            Change.REORGANISATION,
        ),
        ends=(Change.DELETION,),
        stays=(Change.DEATH, Change.MOVE_IN_COMMUNITY, Change.MOVE_AWAY, Change.STAFF_DEPARTURE),
        note="A request goes to the community in which the person lives. After a death or a move out of the "
        "district, their last community answers it. The clerks who approve a deletion close the "
        "person's other requests with it.",
    ),
)

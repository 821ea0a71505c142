"""What deaths, moves and other changes do to committees."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="post on a residents' committee",
        owner="district centre",
        ends=(Change.DEATH, Change.DELETION, Change.REORGANISATION),
        asks=(Change.MOVE_TO_OTHER_COMMUNITY, Change.MOVE_AWAY, Change.BUILDING_TRANSFER),
        follows=(Change.DEATH_UNDONE,),
        stays=(Change.MOVE_IN_COMMUNITY, Change.STAFF_DEPARTURE),
        note="A death ends the post and the rights of its account. If it is undone, both come back, unless "
        "an election was held in between. After a move the district decides. A member's account cannot be "
        "closed until the post has ended.",
    ),
    Matter(
        name="supervisor's seat",
        owner="district centre",
        asks=(Change.DEATH, Change.MOVE_TO_OTHER_COMMUNITY, Change.MOVE_AWAY, Change.BUILDING_TRANSFER),
        ends=(Change.DELETION, Change.REORGANISATION),
        follows=(Change.DEATH_UNDONE,),
        stays=(Change.MOVE_IN_COMMUNITY, Change.STAFF_DEPARTURE),
        note="Only an assembly replaces a supervisor, so the seat is flagged, and the other supervisors are "
        "told too. The dead cannot sign in and are left off the chart.",
    ),
)

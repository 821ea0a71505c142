"""What deaths, moves and other changes do to residents' accounts."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="resident's account",
        owner="service centre",
        follows=(
            Change.DEATH_UNDONE,
            Change.MOVE_TO_OTHER_COMMUNITY,
            Change.BUILDING_TRANSFER,
            Change.REORGANISATION,
        ),
        ends=(Change.DEATH, Change.MOVE_AWAY, Change.DELETION),
        stays=(Change.MOVE_IN_COMMUNITY, Change.STAFF_DEPARTURE),
        note="The account belongs to the community of the home. Somebody who has left can still sign in "
        "while they own a flat here or are on the roll of a recent vote. A closed account is shown on "
        "the person's page as a sign-out.",
    ),
)

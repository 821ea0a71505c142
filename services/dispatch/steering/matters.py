"""What a change of staff does to a supervision 督办."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="supervision of a case",
        owner="its supervisor, or else the inspectors",
        asks=(Change.STAFF_DEPARTURE,),
        stays=tuple(each for each in Change if each is not Change.STAFF_DEPARTURE),
        note=(
            "If the supervisor leaves the guidance centre, the inspectors are asked to renew or end it, and "
            "get its messages until then."
        ),
    ),
)

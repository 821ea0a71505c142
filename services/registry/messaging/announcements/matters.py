"""What deaths, moves and other changes do to announcements."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="announcement",
        owner="community or district that sent it",
        stays=tuple(Change),
        note="Its end is announced to those who were told of it, wherever they live now, except the dead. "
        "The heir of a dissolved community can end it.",
    ),
)

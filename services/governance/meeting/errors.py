"""Refusals of the joint conference: one class for each cause, with its public code. Pure."""

from chassis.refusal import Conflict, Invalid, NotFound


class MeetingExists(Conflict):
    """A meeting with this id exists."""


class ResolutionExists(Conflict):
    """A resolution with this id exists."""


class UnknownItem(NotFound):
    """The agenda of this meeting has no such item."""


class UnknownMeeting(NotFound):
    """There is no meeting with this id."""


class DueBeforeMeeting(Invalid):
    """The due date is before the meeting."""


class AttendanceTaken(Conflict):
    """The attendance has been recorded already."""


class InvalidAttendance(Invalid):
    """The attendance figures are impossible; `field` names the wrong one."""

"""Refusals of commands on commitments and the diary, one class per cause. Pure."""

from chassis.refusal import NotFound, Refusal


class UnknownCommitment(NotFound):
    """There is no such commitment, or the caller does not look after that household."""


class UnknownEntry(NotFound):
    """There is no such entry, or the caller may not correct it."""


class NothingWritten(Refusal):
    """An entry has no text, no visit result and no promise."""

    code = "nothing_written"


class VisitedAlready(Refusal):
    """Regular visits to this household are already scheduled."""

    code = "visited_already"


class EntryWithdrawn(Refusal):
    """A withdrawn entry cannot be changed."""

    code = "entry_withdrawn"


class NoWatchAlarm(Refusal):
    """No sign of life is overdue, or the watch has ended."""

    code = "no_watch_alarm"

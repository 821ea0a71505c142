"""Refusals of the round: one class a cause, each with its public code. Pure."""

from chassis.refusal import NotFound, Refusal


class UnknownCommitment(NotFound):
    """There is no such commitment, or the caller does not look after that household."""


class UnknownEntry(NotFound):
    """There is no such entry, or the caller may not correct it."""


class NothingWritten(Refusal):
    """An entry says neither what was heard nor what came of a visit."""

    code = "nothing_written"


class VisitedAlready(Refusal):
    """This household is visited regularly already."""

    code = "visited_already"

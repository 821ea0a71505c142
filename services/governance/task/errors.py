"""Refusals of task commands: one class for each cause, with its public code. Pure."""

from chassis.refusal import Conflict, NotFound, Refusal


class NotOnEntryList(Refusal):
    """The entry list has no such item, or does not allow it for this department."""

    code = "not_on_entry_list"


class TaskExists(Conflict):
    """A task with this id exists."""


class UnknownCommunity(NotFound):
    """No community has this code, or it has ended."""

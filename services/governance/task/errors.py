"""Refusals of departments' tasks: one class a cause, each with its public code. Pure."""

from chassis.refusal import Conflict, NotFound, Refusal


class NotOnEntryList(Refusal):
    """The list has no such item, or not for this department."""

    code = "not_on_entry_list"


class TaskExists(Conflict):
    """A task with this id exists."""


class UnknownCommunity(NotFound):
    """No community has this code, or it has ended."""

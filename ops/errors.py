"""The error that is shown to the operator as a message."""


class OperatorError(Exception):
    """A problem that the operator can fix; the message says how."""

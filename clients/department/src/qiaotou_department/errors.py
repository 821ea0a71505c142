"""The exceptions of the department kit."""
# ruff: noqa: N818 - each is named for what it tells the caller


class DepartmentError(Exception):
    """The base class of all exceptions of this kit."""


class BadSettings(DepartmentError):
    """A setting for the department or the system's address is missing."""


class Refused(DepartmentError):
    """The system refused a step, and nothing changed. `code` is one of its public codes."""

    def __init__(self, code: str) -> None:
        super().__init__(code)
        self.code = code


class NoAnswer(DepartmentError):
    """A step was sent, but there was no answer in time. It is safe to repeat."""


class LinkLost(DepartmentError):
    """The connection to the broker was lost. The kit reconnects by itself."""


class NotAllowed(DepartmentError):
    """The broker denied access: a wrong password, or another department's queue, routing key or name."""


class MalformedMessage(DepartmentError):
    """A message in the department's queue cannot be parsed."""


class ApiProblem(DepartmentError):
    """The HTTP API refused a request, with its status, public code and explanation."""

    def __init__(self, status: int, code: str, detail: str) -> None:
        super().__init__(f"{status} {code}: {detail}" if detail else f"{status} {code}")
        self.status = status
        self.code = code
        self.detail = detail


class ApiUnavailable(DepartmentError):
    """The HTTP API did not answer, even after several attempts."""

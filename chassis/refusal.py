"""Refusals: the errors that are reported to a caller, each with a public code. Pure."""

from collections.abc import Iterable
from typing import ClassVar

Field = str | int | float | bool | None


class Refusal(Exception):  # noqa: N818 - a refusal is an answer, not a fault
    """A request was refused and changed nothing.

    `code` is the public error code. `says` is the default message, used if no `detail` is given.
    """

    code: ClassVar[str] = "invalid"
    says: ClassVar[str] = ""

    def __init__(self, detail: str = "", **fields: Field) -> None:
        super().__init__(detail or self.code)
        self.detail = detail or self.says
        self.fields = fields


class Invalid(Refusal):
    """A field has an invalid value."""

    code = "invalid"


class MalformedRequest(Refusal):
    """The request cannot be read."""

    code = "malformed_request"


class MalformedCursor(Refusal):
    """The cursor was not made by this system."""

    code = "malformed_cursor"


class Forbidden(Refusal):
    """The caller's role or place does not permit the request."""

    code = "forbidden"


class NotFound(Refusal):
    """The requested object does not exist, or is not visible to the caller."""

    code = "not_found"


class Conflict(Refusal):
    """An object with this id already exists."""

    code = "conflict"


class IllegalTransition(Refusal):
    """The step is not allowed in the object's current state.

    The field `state` is `-` if the object does not exist yet. The field `possible` lists the steps that can
    be requested now, and `life_cycle` names the life cycle that they belong to.
    """

    code = "illegal_transition"

    def __init__(
        self, state: str | None, step: str, *, life_cycle: str = "", possible: Iterable[str] = ()
    ) -> None:
        sentence = f"{step} is not possible in {state or '-'}"
        steps = ", ".join(possible)
        fields = {"state": state or "-", "step": step}
        if life_cycle and steps:
            sentence += f"; possible now: {steps}"
            fields |= {"life_cycle": life_cycle, "possible": steps}
        super().__init__(sentence, **fields)


class StaleVersion(Refusal):
    """The object has changed since the version that the caller expected."""

    code = "stale_version"


class KeyReused(Refusal):
    """A different command was sent under the same id."""

    code = "key_reused"


class Expired(Refusal):
    """The deadline passed before the commit; nothing was carried out."""

    code = "expired"


class Unavailable(Refusal):
    """A part of the system is unavailable. Repeat the request to learn whether it was carried out."""

    code = "unavailable"


class Internal(Refusal):
    """An internal error; nothing has changed."""

    code = "internal"

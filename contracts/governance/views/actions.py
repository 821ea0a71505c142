"""Views of the next steps of a vote or a hearing, and what each still lacks."""

from datetime import datetime

import msgspec


class DecisionLack(msgspec.Struct, frozen=True, kw_only=True):
    """What a step still lacks, by the code of the refusal: `there` of `needed`, if it is counted."""

    code: str
    there: int | None = None
    needed: int | None = None


class DecisionAction(msgspec.Struct, frozen=True, kw_only=True):
    """A step that the caller may take once it `lacks` nothing, as `/reference/terms` names it.

    `not_before` is when it becomes possible, or for a notice, when the vote can open at the earliest. `rules`
    are the codes that fit the vote, if the step binds one.
    """

    step: str
    not_before: datetime | None = None
    lacks: tuple[DecisionLack, ...] = ()
    rules: tuple[str, ...] = ()

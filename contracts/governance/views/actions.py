"""Views of the next steps of a vote, a hearing or an assembly, and their unmet conditions."""

from datetime import datetime

import msgspec


class DecisionLack(msgspec.Struct, frozen=True, kw_only=True):
    """An unmet condition of a step, identified by its refusal code.

    If the condition is a minimum number, `needed` is that minimum and `there` is the current number.
    """

    code: str
    there: int | None = None
    needed: int | None = None


class DecisionAction(msgspec.Struct, frozen=True, kw_only=True):
    """A step, named as in `/reference/terms`, that the caller may take once its conditions are met.

    `lacks` lists the unmet conditions. `not_before` is when the step becomes possible or, for a notice, the
    earliest time at which the vote can open. If the step binds a rule, `rules` lists the codes of the rules
    that fit the vote. If it is possible for some agenda points or candidates, `only` lists them.
    """

    step: str
    not_before: datetime | None = None
    lacks: tuple[DecisionLack, ...] = ()
    rules: tuple[str, ...] = ()
    only: tuple[str, ...] | msgspec.UnsetType = msgspec.UNSET

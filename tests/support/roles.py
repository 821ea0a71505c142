"""Checks that services follow the roles in a life-cycle table: one row is changed, and its step is tried."""

from collections.abc import Callable
from typing import Any

import msgspec
import pytest

from chassis.lifecycle import LifeCycle, Trigger
from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.vocabulary import Role

# No table allows the operator any step.
OUTSIDER = Role.OPERATOR
# Refusals that come before the check of roles.
_EARLIER = {"illegal_transition", "not_found", "unknown_order", "stale_version"}

Attempt = Callable[[Principal], object]


def check_row_decides(
    monkeypatch: pytest.MonkeyPatch,
    life: LifeCycle[Any, Any, Any, Any],
    row: Any,
    attempt: Attempt,
    usual: Principal,
) -> str | None:
    """Allow a row's step only for an outsider, and check that the usual caller is then refused.

    `attempt` takes the step once more each time. Return the code of its refusal before the change, if any.
    """
    before = _outcome(attempt, usual)
    assert before not in {"forbidden", *_EARLIER}
    changed = [each._replace(roles=frozenset({OUTSIDER})) if each is row else each for each in life.table]
    monkeypatch.setattr(life, "__dict__", vars(LifeCycle(changed)))
    assert _outcome(attempt, usual) == "forbidden"
    return before


def check_roles_count(
    monkeypatch: pytest.MonkeyPatch,
    life: LifeCycle[Any, Any, Any, Any],
    row: Any,
    attempt: Attempt,
    usual: Principal,
) -> None:
    """Check that the row decides, and that an outsider can take a command once the row allows it."""
    before = check_row_decides(monkeypatch, life, row, attempt, usual)
    if row.kind is Trigger.COMMAND:
        # A step may cause a step of another table, for which the usual roles still apply.
        outsiders = [
            msgspec.structs.replace(usual, roles=roles | {OUTSIDER}) for roles in (frozenset(), usual.roles)
        ]
        assert before in [_outcome(attempt, each) for each in outsiders]


def _outcome(attempt: Attempt, principal: Principal) -> str | None:
    try:
        attempt(principal)
    except Refusal as refusal:
        return refusal.code
    return None

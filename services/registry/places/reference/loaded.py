"""What the loading of a file of reference data results in. Pure."""

from typing import NamedTuple

from contracts.registry.views.reference import ReferenceChange, ReferenceOutcome

NOTHING = ReferenceOutcome(changed=0, communities=(), others=())


class Loaded(NamedTuple):
    """The changes that a file makes, and the rest of its outcome, such as its unused columns."""

    changes: tuple[ReferenceChange, ...] = ()
    outcome: ReferenceOutcome = NOTHING

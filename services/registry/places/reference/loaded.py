"""What the loading of a file of reference data results in. Pure."""

from typing import NamedTuple

from contracts.registry.views.reference import ReferenceChange, ReferenceOutcome

NOTHING = ReferenceOutcome(changed=0, communities=(), others=())


class Loaded(NamedTuple):
    """The changes of a file, and the parts of its outcome that do not follow from them."""

    changes: tuple[ReferenceChange, ...] = ()
    outcome: ReferenceOutcome = NOTHING

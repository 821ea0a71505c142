"""A case that a new demo cell begins with, and its steps at one moment. Pure."""

from datetime import datetime
from typing import NamedTuple

from demo.district.streets import OFFICES
from demo.plans.locations import Location
from demo.plans.matters import Matter


class SampleCase(NamedTuple):
    """What is reported where and in which role, what the department answers, and how that is rated.

    `building` is a code; most communities have no buildings on record.
    """

    number: int
    matter: Matter
    grid: str
    building: str | None
    location: Location
    reporter: str
    text: str
    result: str
    score: int
    household: str | None = None

    @property
    def key(self) -> str:
        """The name of the case in the journal and in idempotency keys."""
        return f"case-{self.number}"

    def login(self, role: str) -> str:
        """Return the login of whoever has a role in this case; district roles are their own login."""
        clerk, department = f"clerk-{self.grid.partition('-')[0]}", self.matter.department
        officer = clerk if department == "COM" else f"officer-{department.lower()}"
        worker = f"worker-{self.grid}"
        verifier = worker if self.matter.rules.on_site else clerk
        # The clerk may not ask about her own work, or about her street's.
        is_local = officer == clerk or any(each.code == department for each in OFFICES)
        caller = "dispatcher" if is_local else clerk
        logins = {
            "worker": worker,
            "clerk": clerk,
            "officer": officer,
            "verifier": verifier,
            "caller": caller,
        }
        return logins.get(role, role)


class Turn(NamedTuple):
    """The steps that one case takes at one moment."""

    at: datetime
    case: SampleCase
    steps: tuple[str, ...]

"""What the guards of a case inspect: the actor, the stored case, and the request. Pure."""

from datetime import datetime
from typing import NamedTuple

from contracts.vocabulary import Evidence, Point
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.model.case import Case
from services.intake.case.model.states import By
from services.intake.reference.values import Area, Category


class Related(NamedTuple):
    """What is known of a case from other tables.

    `has_followers` is true if the case has merged reports or supporters. `caller_follows` is also true for
    the reporter.
    """

    has_followers: bool = False
    caller_follows: bool = False
    is_overdue: bool = False
    is_with_department: bool = False
    is_public: bool = False


UNRELATED = Related()


class GuardInput(NamedTuple):
    """The input of every guard.

    Most steps need only the `text` and `evidence` that were sent. The other steps also pass one of the
    classes below as `request`. `stored` is None for a step that creates the case.
    """

    actor: Actor
    stored: Case | None
    text: str = ""
    evidence: tuple[Evidence, ...] = ()
    request: object = None
    related: Related = UNRELATED

    @property
    def by(self) -> By:
        """The role that takes the step."""
        return self.actor.by

    @property
    def case(self) -> Case:
        """The case before the step."""
        assert self.stored is not None, "the guards of a new case read its request"
        return self.stored

    def get_request[R](self, kind: type[R]) -> R:
        """Return the step's request; an empty one if the step is only being listed as a possible action."""
        if self.request is None:
            return kind()
        assert isinstance(self.request, kind), f"this guard reads a {kind.__name__}"
        return self.request


class NewReport(NamedTuple):
    """A new report. If it is settled on the spot, it has photos from `before` the work and is `confirmed`."""

    grid: Area | None = None
    occurred_at: datetime | None = None
    names_place: bool = True
    category: Category | None = None
    is_danger: bool = False
    before: tuple[Evidence, ...] = ()
    confirmed: bool = False


class NewCategory(NamedTuple):
    """What the guards need to know about a choice of a category and departments.

    `category` is None if the chosen one is not in force. `unknown_departments` are the chosen codes that name
    no department. `changes_nothing` is true if a correction repeats the case's category and departments.
    """

    category: Category | None = None
    unknown_departments: tuple[str, ...] = ()
    changes_nothing: bool = False


class MainCase(NamedTuple):
    """The case into which another case is merged.

    `covers_danger` is true if the main case is at least as sure to get a rescuer as the merged case.
    """

    is_open: bool = False
    is_same_case: bool = False
    covers_danger: bool = False


class NewPlace(NamedTuple):
    """A corrected place: the names of the fields that change, and the area if it exists.

    `around` are the codes of that area and of the places above it.
    """

    changed: frozenset[str] = frozenset()
    grid: Area | None = None
    around: tuple[str, ...] = ()


class SiteVisit(NamedTuple):
    """Where the verifier stands, or why she is not at the place."""

    point: Point | None = None
    afar_reason: str = ""


class Resumption(NamedTuple):
    """Why a finished case is reopened automatically."""

    is_returned_by_city: bool = False


class CallAttempt(NamedTuple):
    """An attempt to reach the reporter."""

    at: datetime | None = None


class Rating(NamedTuple):
    """The reporter's rating."""

    score: int = 0


class Deadline(NamedTuple):
    """The deadline that a timer checks."""

    due_at: datetime | None = None


class Sealing(NamedTuple):
    """The timeline that is about to be sealed."""

    has_gaps: bool = False


class Meeting(NamedTuple):
    """A meeting of the parties to a dispute."""

    reveals_violence: bool = False


class Implied(NamedTuple):
    """Marks a step that is taken as part of another command."""

"""Refusals of case commands: one class for each cause, with its public code. Pure."""

from chassis.refusal import Forbidden, Invalid, Refusal


class ForeignGrid(Refusal):
    """The caller has the required role, but for another grid or community."""

    code = "foreign_grid"


class PlaceUnclear(Refusal):
    """The report names neither a grid nor a building."""

    code = "place_unclear"


class TooFarAway(Refusal):
    """The grid worker is too far from the place of the case."""

    code = "too_far_away"


class HandlerMayNotCheck(Refusal):
    """The person who handled a case may not also check it."""

    code = "handler_may_not_check"


class NotSmall(Refusal):
    """Cases of this category cannot be settled on the spot."""

    code = "not_small"


class NotConfirmed(Refusal):
    """The resident has not confirmed that the matter is settled."""

    code = "not_confirmed"


class NoLiveDanger(Refusal):
    """The case is not a danger to life, or a department has already answered the case."""

    code = "no_live_danger"


class ReporterUnknown(Refusal):
    """The report is anonymous, so the reporter cannot be contacted."""

    code = "reporter_unknown"


class PhoneWithheld(Refusal):
    """The report is confidential, or about the department that asks for the reporter's number."""

    code = "phone_withheld"


class NotOverdue(Refusal):
    """Nobody is late with the case, so it cannot be urged."""

    code = "not_overdue"


class NotWithDepartment(Refusal):
    """No department is at work on the case, so a dispatcher has nobody to urge."""

    code = "not_with_department"


class UrgedToday(Refusal):
    """The caller has urged the case on this day already."""

    code = "urged_today"


class NotPublic(Refusal):
    """The case is not a public matter."""

    code = "not_public"


class NeverPublic(Refusal):
    """The category may not be put on the public list."""

    code = "never_public"


class SameCase(Refusal):
    """A case cannot be merged into itself."""

    code = "same_case"


class MasterNotOpen(Refusal):
    """The case to merge into is not open, or does not exist."""

    code = "master_not_open"


class OthersFollow(Refusal):
    """A case with merged reports or supporters cannot be withdrawn."""

    code = "others_follow"


class NothingChanged(Refusal):
    """A correction names the same category and departments that the case already has."""

    code = "nothing_changed"


class TooFewAttempts(Refusal):
    """Too few attempts were made to reach the reporter."""

    code = "too_few_attempts"


class TooLateToReopen(Refusal):
    """The case was closed too long ago to be reopened."""

    code = "too_late_to_reopen"


class UnknownCaseError(LookupError):
    """An event refers to a case that does not exist. This is an error to investigate, not a refusal."""


class UnknownPlaceError(LookupError):
    """An event names an unknown grid or category; investigate, then replay the event."""


class DangerWouldBeLost(Refusal):
    """A danger to life cannot be merged into an ordinary case."""

    code = "danger_would_be_lost"


class GuestLimit(Refusal):
    """A guest's report exceeds the daily limit, and does not report a danger to life."""

    code = "guest_limit"


class OwnMatter(Forbidden):
    """The caller did the work or made the report, and so may not enter its rating."""

    code = "own_matter"


class MainCaseOfIncident(Forbidden):
    """The step would take an incident's main case away from those who follow it."""

    says = "this is the main case of an incident; change or call it off on the incident's page"


class JoinedByReport(Forbidden):
    """An incident's main case cannot be supported.

    A supporter would not be counted, and would not be asked at the end whether the problem is fixed.
    """

    says = "this is an incident; send a report of your own, which joins it"


class PrivateCategory(Invalid):
    """The category is about particular people, so it cannot be used for an incident."""

    says = "an incident is public; choose a category of repairs or public services"

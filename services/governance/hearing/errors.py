"""Refusals of hearing commands: one class for each cause, with its public code. Pure."""

from chassis.refusal import Conflict, NotFound, Refusal


class HearingExists(Conflict):
    """A hearing with this id exists, or the topic has another one under way."""


class UnknownHearing(NotFound):
    """There is no such hearing, or it has not been published."""


class UnknownRegistration(NotFound):
    """There is no such registration, or no seat has this code."""


class UnknownOpinion(NotFound):
    """There is no such opinion."""


class RegistrationOver(Refusal):
    """Registration has ended."""

    code = "registration_over"


class RegistrationNotOver(Refusal):
    """The draw must wait until registration ends, so that its result cannot influence who registers."""

    code = "registration_not_over"


class MustSignPersonally(Refusal):
    """A participant with an account must sign personally, on the phone or on paper."""

    code = "signs_themselves"


class RegisteredBefore(Refusal):
    """This person has registered already."""

    code = "registered_before"


class TooFewRepresentatives(Refusal):
    """At least a third of the panel has to be interested parties or representatives of the public."""

    code = "too_few_representatives"


class NotPresent(Refusal):
    """Only panel members who have checked in may take part."""

    code = "not_present"


class FloorTaken(Refusal):
    """Somebody else is speaking and still has time."""

    code = "floor_taken"


class FloorFree(Refusal):
    """Nobody is speaking."""

    code = "floor_free"


class AskedBefore(Refusal):
    """This person is waiting for the floor already."""

    code = "waits_already"


class NotAsked(Refusal):
    """This person has not asked for the floor."""

    code = "floor_not_asked"


class OtherSideWaits(Refusal):
    """The sides speak in turn, and the other side is waiting; `side` names it."""

    code = "other_side_waits"


class MinutesMissing(Refusal):
    """The minutes have not been written yet."""

    code = "minutes_missing"


class MinutesChanged(Refusal):
    """The minutes are no longer those that the signer has read."""

    code = "minutes_changed"


class SignedBefore(Refusal):
    """This person has already signed, or the minutes are final.

    Minutes are final once somebody has signed them and nobody has refused to.
    """

    code = "signed_before"


class SignaturesMissing(Refusal):
    """Some of those present have neither signed nor refused to; `missing` counts them."""

    code = "signatures_missing"


class OpinionsUnanswered(Refusal):
    """Some opinions have no answer yet; `unanswered` counts them."""

    code = "opinions_unanswered"


class WorkNotDone(Refusal):
    """Some of the work is not done, or the assembly has not decided yet."""

    code = "work_not_done"

"""Refusals of votes and ballots: one class for each cause, with its public code. Pure."""

from chassis.refusal import Conflict, Invalid, NotFound, Refusal, Unavailable


class VoteExists(Conflict):
    """A vote with this id exists."""


class UnknownVote(NotFound):
    """There is no such vote."""


class UnknownObjection(NotFound):
    """The vote has no such objection."""


class NotYetStudied(Refusal):
    """The Party organisation has not yet studied this important matter (CN-2026, article 30)."""

    code = "not_studied"


class DayTooFar(Invalid):
    """The roll's reference date is too far in the future."""


class PleaseConfirm(Refusal):
    """A value looks like a typing error; `field` names it, and `confirmed` overrides the check."""

    code = "please_confirm"


class RollUnderWay(Refusal):
    """The roll has been requested and is still being compiled."""

    code = "roll_under_way"


class RollDiffers(Refusal):
    """The roll's count, area or Merkle root does not match its entries; `field` says which."""

    code = "roll_differs"


class TooFewElectors(Refusal):
    """The roll is too small for a secret ballot; `at_least` says how many electors it takes."""

    code = "too_few_electors"


class TooLate(Refusal):
    """The period for this step has ended; `until` is the time at which it ended."""

    code = "too_late"


class TimesNotInOrder(Invalid):
    """The opening, closing and extension times are out of order, or not in the future."""


class ObjectionUpheld(Refusal):
    """An objection was upheld: the roll has to be made again, or the ballots recounted."""

    code = "objection_upheld"


class ObjectionExists(Conflict):
    """An objection with this id exists."""


class NothingDecided(Refusal):
    """Work cannot be assigned for a question that has not passed."""

    code = "nothing_decided"


class NotRepeatable(Refusal):
    """Only a vote that decided nothing can be held again."""

    code = "not_repeatable"


class NotOpen(Refusal):
    """Ballots are not accepted now; `opens_at` and `closes_at` give the voting period."""

    code = "vote_not_open"


class ProofNeeded(Refusal):
    """The elector signed in with a shared phone, so their identity is not proven."""

    code = "proof_needed"


class PhoneUnconfirmed(Refusal):
    """Staff entered the elector's phone number around the time of the vote, and nobody has confirmed it."""

    code = "phone_unconfirmed"


class NotOnRoll(Refusal):
    """The entitlement is not on the vote's roll, or the caller may not use it."""

    code = "not_on_roll"


class Participated(Refusal):
    """A ballot has already been cast for this entitlement."""

    code = "participated"


class InvalidBallot(Refusal):
    """The ballot does not have the required form; `field` says where."""

    code = "ballot_unfit"


class UnknownOption(Refusal):
    """The vote has no such option, or too many were chosen."""

    code = "unknown_option"


class BallotExists(Conflict):
    """Another ballot has this id; the client has to make a new one."""


class VoteKeyMissing(Unavailable):
    """The vote's key is lost, or does not open its ballots. A phone keeps its ballot and sends it again."""

    says = "the key to this vote's ballots is missing on the server; ask the operator to put it back"


class InvalidSlip(Invalid):
    """A slip needs a number in a secret vote and an entitlement in an open one; see `field`."""


class SlipsNotTaken(Refusal):
    """Slips cannot be entered in the vote's current state.

    `state` names that state, and `possible` lists the steps that can be taken in it.
    """

    code = "slips_not_taken"


class TooManySlips(Refusal):
    """The slip's number exceeds the number of envelopes handed in; `at_most` is the highest allowed."""

    code = "too_many_slips"


class NotHandedIn(Refusal):
    """No envelope was handed in for this entitlement, so its slip is void."""

    code = "not_handed_in"


class EnvelopesOpened(Refusal):
    """The envelopes of a secret vote have been opened, so no slip can be given back."""

    code = "envelopes_opened"


class AnotherClerk(Refusal):
    """This clerk has already entered the slip; a different clerk must enter or resolve it."""

    code = "another_clerk"


class NotDisputed(Refusal):
    """The slip does not have two entries that differ."""

    code = "not_disputed"


class PapersNotMarked(Refusal):
    """This secret vote's paper ballots are stored without a mark that tells them from the others."""

    code = "papers_not_marked"


class SlipsMissing(Refusal):
    """Some envelopes have no settled slip yet; an empty envelope counts as an invalid slip."""

    code = "slips_missing"


class BoxesMissing(Refusal):
    """Some boxes are not settled: two people agree on the totals of only `settled` of the `boxes`."""

    code = "boxes_missing"


class TotalsDoNotAddUp(Refusal):
    """The figures of a tally sheet are impossible; `field` names the one to check."""

    code = "totals_do_not_add_up"


class BoxTooSmall(Refusal):
    """A box holds too few papers to be counted by itself, and another is still unopened."""

    code = "box_too_small"


class TooFewCandidates(Invalid):
    """An election has more candidates than seats (article 18); `at_least` says how many."""

    says = "name more candidates than there are seats"


class TooManySeats(Invalid):
    """A committee has at most nine members (article 8), and an election at least one seat."""

    says = "an election has one to nine seats"


class NoElection(Invalid):
    """Only elections and their run-offs have candidates, and only elections name their seats."""


class NamedAlready(Invalid):
    """A run-off takes its candidates from the election, so none may be named."""

    says = "a run-off takes over its candidates; name nobody"


class NoCandidates(Refusal):
    """The candidates must be published before the notice."""

    code = "no_candidates"


class NoRunOff(Refusal):
    """A run-off requires a final election result that left seats vacant."""

    code = "no_run_off"


class RunOffDiffers(Invalid):
    """A run-off must have the same place and electors as its election; `field` names the difference."""

    says = "a run-off has the place and the electors of its election"


class RunOffExists(Conflict):
    """The election has a run-off already."""


class InvalidCandidateCode(Invalid):
    """A candidate's code is not valid.

    A code has at most twenty lower-case letters, digits and hyphens, and cannot be "yes", "no" or "abstain".
    """

    says = "a candidate's code has lower-case letters, digits and hyphens"


class CandidateTwice(Invalid):
    """The same person or the same code is named twice."""

    says = "the same candidate is named twice"


class NotEligible(Invalid):
    """A candidate has to be on the roll of electors (article 16)."""

    says = "a candidate has to be on the roll"


class RunsTheElection(Invalid):
    """Whoever runs the election cannot be a candidate (article 15)."""

    says = "whoever runs the election cannot be a candidate"


class TooFewNominators(Invalid):
    """It takes at least ten electors to nominate a candidate (article 18)."""

    says = "it takes ten electors on the roll to nominate somebody"


class NoMandates(Invalid):
    """This rule does not allow votes by mandate."""

    says = "this vote does not allow mandates"


class NotWritten(Invalid):
    """A mandate must be in writing, and the SHA-256 of its scan is missing."""

    says = "a mandate is written: add its scan"


class InvalidHolder(Invalid):
    """The holder of a mandate has to be another elector on the same roll, and not a candidate."""


class MandateGiven(Conflict):
    """The elector has given a mandate to somebody already."""


class HoldsMandate(Invalid):
    """The holder of a mandate cannot be a candidate (article 19)."""

    says = "somebody who votes for others cannot be a candidate"


class TooManyMandates(Invalid):
    """The holder has as many mandates as the rule allows; `at_most` says how many."""

    says = "this person votes for as many others as the law allows"

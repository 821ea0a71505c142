"""Why a request about persons is refused. Pure."""

from chassis.refusal import Conflict, Invalid, Refusal


class UnknownPerson(Refusal):
    """The person does not exist, or is not visible to this caller."""

    code = "not_found"


class UnknownHousehold(Refusal):
    """The household does not exist on that day, or is not visible to this caller."""

    code = "unknown_household"


class InvalidPerson(Invalid):
    """Some of the person's data is invalid; `fields` has a code word for each invalid field."""

    def __init__(self, fields: dict[str, str]) -> None:
        super().__init__("", **fields)


class PersonKnown(Conflict):
    """A person with this identity number, phone or id is already on record."""


class HeadKnown(Refusal):
    """The household already has a head."""

    code = "household_has_head"


class MovedBefore(Refusal):
    """The date of a move must be neither before the previous move nor in the future."""

    code = "move_out_of_order"


class ReasonMissing(Invalid):
    """A reason of 5 to 200 characters is required to see unmasked data."""

    def __init__(self) -> None:
        super().__init__("", reason="length")


class SeveralPersons(Refusal):
    """Several residents have this phone, and none of them was chosen. The code stays valid."""

    code = "several_persons"


class ProofNeeded(Refusal):
    """The phone is shared, so the code alone does not identify the user."""

    code = "proof_needed"


class NoPhone(Refusal):
    """No phone number of this reporter is known."""

    code = "no_phone"

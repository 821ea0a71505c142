"""Refusals of account changes and sign-ins, one class per cause. Pure."""

from chassis.refusal import Conflict, Invalid, Refusal


class WrongCredentials(Refusal):
    """The login or the password is wrong; the caller is not told which of the two."""

    code = "wrong_credentials"


class TooManyRequests(Refusal):
    """This login has too many failed attempts; `retry_after_s` says when to try again."""

    code = "too_many_requests"


class LoginTaken(Conflict):
    """Another account has this login."""


class InvalidRoles(Invalid):
    """The roles are unknown, missing or repeated."""

    def __init__(self, detail: str) -> None:
        super().__init__(detail, field="roles")


class InvalidPlace(Invalid):
    """The place is not valid for the roles; `field` names the wrong part."""


class InvalidPeriod(Invalid):
    """An appointment ends before it begins, or is over already."""

    def __init__(self) -> None:
        super().__init__("it must not end before it begins, or before today", field="last_day")


class NoRoleToday(Refusal):
    """The credentials are correct, but the account has no appointment in force today."""

    code = "no_role_today"


class CodeNeeded(Refusal):
    """The password is correct, but the code of the account's second factor is missing."""

    code = "code_needed"


class WrongSecondFactor(Refusal):
    """The password is right; the code is wrong, used or expired."""

    code = "wrong_second_factor"


class SecondFactorNeeded(Refusal):
    """The account's role requires a second factor, but none has been set up yet."""

    code = "second_factor_needed"


class LinkNeeded(Refusal):
    """The identity provider has verified a user whose identity is linked to no account."""

    code = "link_needed"


class OwnAccountClosed(Refusal):
    """The user is trying to sign in to an account that has been closed."""

    code = "own_account_closed"


class OtherIdentity(Refusal):
    """The account is already linked to another user of the identity provider."""

    code = "other_identity"


class WrongPassword(Refusal):
    """The current password is wrong; the caller stays signed in."""

    code = "wrong_password"


class WrongInvitation(Refusal):
    """The invitation is unknown, used, replaced or expired; the caller does not learn which."""

    code = "wrong_invitation"


class AccountClosed(Refusal):
    """The account has been closed."""

    code = "account_closed"


class LastOperator(Refusal):
    """The change would leave no operator to administer accounts."""

    code = "last_operator"


class PlaceUnattended(Refusal):
    """No other account has this role at this place, so nobody would be left to do the role's work."""

    code = "place_unattended"


class SuccessorElsewhere(Refusal):
    """The successor is appointed to another place at that time and could not do the work."""

    code = "successor_elsewhere"


class SuccessorNotAppointed(Refusal):
    """The successor lacks one of the leaver's appointments, and the caller has not asked to give it."""

    code = "successor_not_appointed"

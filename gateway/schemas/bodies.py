"""Schemas of bodies and forms that differ from commands."""

from typing import Any

from marshmallow import ValidationError, fields, post_load, validate

from contracts.governance.commands.assemblies import ConveneAssembly, CorrectEntitled, Point
from contracts.governance.views.rules import Counts
from contracts.intake.views.exports import Language
from contracts.limits import EMAIL_ADDRESS, MAX_ADDRESS_LENGTH, MAX_PLACE_LENGTH, MAX_TEXT_LENGTH, length
from contracts.registry.commands.accounts import InviteAccount
from contracts.registry.queries.people import RevealNames, RevealRoll
from contracts.registry.views.outlines import Coordinates
from contracts.registry.views.people import ImportKind, Revealable
from contracts.registry.views.reference import ReferenceSheet
from contracts.vocabulary import MediaKind
from gateway.schemas.derived import body_of, nested_struct
from gateway.schemas.fields import Day, Flag, OneOf, QueryFlag, Strict, Text
from gateway.schemas.tables import ImportForm


def _make_length_validator(least: int, most: int) -> validate.Length:
    return validate.Length(min=least, max=most, error="length")


class _OnDevice(Strict):
    """A base schema that adds an optional device name to a sign-in."""

    device = Text(
        load_default=None,
        allow_none=True,
        validate=_make_length_validator(1, 80),
        metadata={"description": "A name for this device. Its session lasts 30 days from the last use."},
    )


class _AtDesk(_OnDevice):
    """A base schema for the sign-ins of staff."""

    lock_when_idle = Flag(
        metadata={
            "description": "Lock a desk role's session unless `PUT /sessions/current/lock` reports activity."
        },
    )


class SignInSearch(Strict):
    """A part `q` of a login, a name or an address; whether to list only failures; the last day to list."""

    q = Text(load_only=True, validate=_make_length_validator(0, 128))
    failed = Flag()
    last_day = Day()
    limit = fields.Integer(strict=True, validate=validate.Range(min=1, max=100, error="out_of_range"))
    cursor = Text(validate=_make_length_validator(1, 200))


class OwnCredentials(Strict):
    """A login, its password and, if the account has a second factor, a second-factor code."""

    login = Text(required=True, validate=_make_length_validator(1, 128))
    password = Text(
        required=True,
        load_only=True,
        validate=_make_length_validator(1, 1024),
        metadata={"format": "password"},
    )
    code = Text(
        load_only=True,
        validate=_make_length_validator(1, 64),
        metadata={"description": "Of the authenticator app, or a recovery code."},
    )


class Credentials(_AtDesk, OwnCredentials):
    """A login, its password, a second-factor code if the account needs one, and an optional device name."""


class ProviderAnswer(_AtDesk):
    """The parameters from the identity provider's redirect, and what else the last refusal asked for."""

    authorization_code = Text(required=True, load_only=True, validate=_make_length_validator(1, 4096))
    state = Text(required=True, load_only=True, validate=_make_length_validator(1, 256))
    login = Text(validate=_make_length_validator(1, 128))
    password = Text(load_only=True, validate=_make_length_validator(1, 1024), metadata={"format": "password"})
    invitation = Text(load_only=True, validate=_make_length_validator(1, 128))
    code = Text(
        load_default=None,
        allow_none=True,
        load_only=True,
        validate=_make_length_validator(1, 64),
        metadata={"description": "Of the authenticator app, or a recovery code."},
    )


class SecondFactorCode(OwnCredentials):
    """A login and its password, and a code of the new authenticator app."""

    code = Text(required=True, load_only=True, validate=_make_length_validator(1, 64))


def _make_password_field() -> Text:
    return Text(
        required=True,
        load_only=True,
        validate=_make_length_validator(12, 128),
        metadata={"format": "password"},
    )


def _make_email_field(
    description: str = "Where the link is sent, if there is a mail server.", *, required: bool = False
) -> Text:
    return Text(
        required=required,
        validate=validate.And(_make_length_validator(1, MAX_ADDRESS_LENGTH), _validate_email_address),
        metadata={"format": "email", "description": description},
    )


def _validate_email_address(text: str) -> None:
    if EMAIL_ADDRESS.fullmatch(text) is None:
        raise ValidationError("no_address")


class NewAccount(body_of(InviteAccount, without=("command_id", "account_id"))):  # type: ignore[misc]
    """A new account, whose owner will be invited to set a password."""

    email = _make_email_field()


class InvitationAddress(Strict):
    """The address for an invitation, and whether to reset a lost second factor too."""

    email = _make_email_field()
    remove_second_factor = Flag()


class EmailAddress(Strict):
    """The address for an account's messages."""

    email = _make_email_field("Where messages are sent, if there is a mail server.", required=True)


class InvitationToken(Strict):
    """The token of an invitation."""

    token = Text(required=True, load_only=True, validate=_make_length_validator(1, 128))


class NewPassword(Strict):
    """The token of an invitation, and a password of 12 to 128 characters."""

    token = Text(required=True, load_only=True, validate=_make_length_validator(1, 128))
    password = _make_password_field()


class PasswordChange(Strict):
    """The current password, and a new one of 12 to 128 characters."""

    current = Text(
        required=True,
        load_only=True,
        validate=_make_length_validator(1, 1024),
        metadata={"format": "password"},
    )
    new = _make_password_field()


class CodeRequest(Strict):
    """The phone of a resident."""

    phone = Text(
        required=True,
        validate=_make_length_validator(1, 32),
        metadata={"description": "With or without +86, spaces and hyphens."},
    )


class PhoneNumber(CodeRequest):
    """The phone of a resident who calls, and the name where several people share it."""

    name = Text(load_default=None, allow_none=True, load_only=True, validate=_make_length_validator(1, 64))


class CallSearch(Strict):
    """A search for a case: its number or last digits, terms in its text or address, or the caller's phone."""

    q = Text(required=True, load_only=True, validate=_make_length_validator(2, 40))
    related = Flag(
        load_default=False, metadata={"description": "List related cases after the exact matches."}
    )


class PersonSearch(Strict):
    """The search term for a person: a name, a phone or an identity number."""

    name = Text(load_only=True, validate=_make_length_validator(2, 64))
    phone = Text(load_only=True, validate=_make_length_validator(1, 32))
    id_number = Text(load_only=True, validate=_make_length_validator(1, 32))
    address = Text(load_only=True, validate=_make_length_validator(1, 64))


class PlaceSearch(Strict):
    """The text of a report. A building number without an estate is looked up in the grid `near`."""

    text = Text(required=True, load_only=True, validate=_make_length_validator(0, MAX_TEXT_LENGTH))
    address = Text(load_only=True, validate=_make_length_validator(0, MAX_PLACE_LENGTH))
    near = Text(load_only=True, allow_none=True, validate=_make_length_validator(1, 64))


class HomeSearch(Strict):
    """A part of an address, such as `1号楼101`."""

    address = Text(required=True, load_only=True, validate=_make_length_validator(1, 64))


class OneTimeCode(Strict):
    """A one-time code, and the request that it was sent for."""

    request_id = fields.UUID(required=True)
    code = Text(
        required=True,
        load_only=True,
        validate=validate.Regexp(r"^[0-9]{6}\Z", error="not_a_code"),
        metadata=length(6, 6),
    )


class CodeSignIn(OneTimeCode, _OnDevice):
    """A one-time code; for a shared phone, also the person who signs in and a proof of identity."""

    person_id = fields.UUID(
        load_default=None, allow_none=True, metadata={"description": "Who of several people signs in."}
    )
    id_number_end = Text(
        load_default=None,
        allow_none=True,
        load_only=True,
        validate=_make_length_validator(4, 4),
        metadata={"description": "The last four characters of the identity number; needed to vote."},
    )
    as_guest = Flag(
        metadata={"description": "Open what this number reported before it was put on the register."}
    )


class WindowCodeSignIn(_OnDevice):
    """A window code: twelve digits."""

    code = Text(required=True, load_only=True, validate=_make_length_validator(1, 32))


class WechatSignIn(_OnDevice):
    """What WeChat's web authorization calls `code`."""

    authorization_code = Text(required=True, load_only=True, validate=_make_length_validator(1, 512))


class NewGuest(_OnDevice):
    """The device of somebody who reports without an account."""


class LookupCodeSignIn(_OnDevice):
    """A lookup code; case, spaces and hyphens do not matter."""

    lookup_code = Text(required=True, load_only=True, validate=_make_length_validator(1, 64))


class PrivateMatterCode(Strict):
    """The code of a case, or a window code; case, spaces and hyphens do not matter."""

    code = Text(required=True, load_only=True, validate=_make_length_validator(1, 64))


class UploadForm(Strict):
    """The form of an upload. The declared kind is checked against the file."""

    kind = OneOf(MediaKind, load_default=None)


_ROW_NUMBERS = validate.Regexp(r"^[0-9]{1,7}(,[0-9]{1,7})*$", error="not_a_number")


class _ListOfPeople(ImportForm):
    """A base schema that adds the user's answers to the questions that a check of the file raised."""

    present_rows = Text(
        validate=_ROW_NUMBERS,
        metadata={"description": "Rows with the fault `may_be_gone` whose people are still here, as `3,17`."},
    )

    @post_load
    def _parse_rows(self, form: dict[str, Any], **_: object) -> dict[str, Any]:
        for name in form.keys() & {"present_rows", "separate_rows"}:
            form[name] = tuple(map(int, form[name].split(",")))
        return form


class LongImportForm(_ListOfPeople):
    """The kind of rows, whether to correct records or skip faulty rows, and the language of the result."""

    kind = OneOf(ImportKind, required=True)
    correct = QueryFlag(load_default=False)
    undoes = Text(
        validate=validate.Regexp(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\Z"),
        metadata={"description": "The id of an import to undo, instead of a file to import."},
    )
    skip_faulty = QueryFlag(load_default=False)
    grid = Text(
        validate=_make_length_validator(1, 80),
        metadata={"description": "The grid of the addresses that name none."},
    )
    estates = Text(
        validate=_make_length_validator(1, 20_000),
        metadata={"description": "A JSON object with the right name for each misspelt estate."},
    )
    answers = Text(
        validate=_make_length_validator(1, 200_000),
        metadata={
            "description": 'JSON with answers to `doubts`, by `key` or `code`: `{"struck_row": "yes"}`.'
        },
    )
    language = OneOf(Language, load_default=Language.ZH)


class ReferenceJobForm(ImportForm):
    """The day on which a file of reference data takes effect, and whether it is only checked."""

    on = Day(load_default=None)
    coordinates = OneOf(
        Coordinates,
        load_default=Coordinates.WGS_84,
        metadata={"description": "Those of degrees: `gcj-02` if they come from a Chinese map service."},
    )
    holds = OneOf(
        ReferenceSheet,
        load_default=None,
        metadata={"description": "What a district's own sheet holds, if its headings do not show it."},
    )
    categories = Text(
        load_default="{}",
        metadata={
            "description": "JSON that corrects the proposals for a sheet of categories: "
            '`{"items": {"18": {"limit": "3wd"}}, "purposes": {"gas_leak": "637"}, "close_replaced": true}`.'
        },
    )
    units = Text(
        load_default="{}",
        metadata={
            "description": "JSON that says which row of a list of units a department is, or that none is: "
            '`{"same": {"SCJ": 12, "ZJJ": null}}`.'
        },
    )


class EmblemForm(Strict):
    """The district's emblem, and nothing else."""


class TemplateForm(Strict):
    """The bulletin's template, and nothing else."""


class StaffForm(_ListOfPeople):
    """Whether a list of staff is only checked, and the keys of unlisted posts to end, with commas between."""

    separate_rows = Text(
        validate=_ROW_NUMBERS,
        metadata={"description": "Rows with the warning `same_name` that are another person, as `3,17`."},
    )
    ending = Text(validate=_make_length_validator(1, 100_000))


class YearForm(Strict):
    """Whether a file with the working days of a year is only checked."""

    dry_run = QueryFlag(load_default=False)


class HandOut(Strict):
    """The reason for handing out all of a person's data."""

    reason = Text(
        required=True,
        validate=_make_length_validator(1, 400),
        metadata={"description": "5 to 200 characters; it stays on record.", **length(5, 200)},
    )


class Reveal(HandOut):
    """The personal data to reveal unmasked, and the reason."""

    fields_ = fields.List(
        OneOf(Revealable),
        required=True,
        data_key="fields",
        validate=_make_length_validator(1, len(Revealable)),
        post_load=tuple,
    )


class Supposition(Strict):
    """Hypothetical counts, keyed by the rule's variables. Variables that it does not use are refused."""

    counts = nested_struct(Counts, body_of(Counts, name="SupposedCounts", nullable=False), required=True)


class _Counted(Strict):
    """The counts of an assembly that are known beforehand."""

    counts = nested_struct(
        Counts,
        body_of(
            Counts,
            without=frozenset(Counts.__struct_fields__) - {"n", "m", "reps", "groups"},
            name="AssemblyCounts",
            nullable=False,
        ),
        required=True,
    )


class _Agenda(_Counted):
    """An assembly's agenda and the counts known beforehand. The gateway generates the points' ids."""

    agenda = fields.List(
        fields.Nested(body_of(Point, without=("point_id",), name="AgendaPoint")),
        required=True,
        validate=_make_length_validator(1, 20),
    )


NewAssembly = body_of(
    ConveneAssembly, without=("command_id", "assembly_id", "counts", "agenda", "roster"), base=_Agenda
)
CorrectedEntitled = body_of(
    CorrectEntitled, without=("command_id", "assembly_id", "counts", "roster"), base=_Counted
)
RollToName = body_of(RevealRoll, without=("roll_id",))
PersonsToName = body_of(RevealNames)

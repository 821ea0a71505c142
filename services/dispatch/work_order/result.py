"""The results 处置结果 and statements 情况说明 that departments hand in. Pure."""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from typing import NamedTuple
from uuid import UUID

import msgspec
import rfc8785

from chassis.refusal import Invalid
from contracts.dispatch.commands import ContactRecord, HandInResult, HandInStatement, StatementKind
from contracts.limits import MAX_TEXT_LENGTH
from contracts.vocabulary import Evidence
from services.dispatch.work_order.errors import ContactInvalid, EvidenceInvalid, LegalBasisInvalid
from services.refusals import TextTooLong, TextTooShort

MAX_CHANNEL_LENGTH, MAX_NOTE_LENGTH = 40, 1_000
MAX_EVIDENCE_FILES = 20
SHA256_HEX_DIGITS = 64
# A department's clock may run ahead of ours by this much.
CLOCK_TOLERANCE = timedelta(minutes=5)
MAX_BASIS_LENGTH = 500


def check_storable(texts: Mapping[str, str]) -> None:
    """Check that PostgreSQL can store these texts, keyed by field name. Raises: Invalid."""
    for field, text in texts.items():
        if "\0" in text:
            raise Invalid("contains a null character", field=field)


def check_length(text: str) -> None:
    """Check a text of 1 to 5,000 characters. Raises: TextTooShort, TextTooLong."""
    if not text.strip():
        raise TextTooShort("write a few words", at_least=1)
    if len(text) > MAX_TEXT_LENGTH:
        raise TextTooLong(at_most=MAX_TEXT_LENGTH)


class Result(msgspec.Struct, frozen=True, kw_only=True):
    """A department's result as handed in. Its text never leaves this database.

    `handed_in_by` is the officer's account, or None if software submitted it.
    """

    id: UUID
    order_id: UUID
    department: str
    text: str
    contact: ContactRecord
    evidence: tuple[Evidence, ...]
    sha256: str
    handed_in_at: datetime
    handed_in_by: UUID | None


def hand_in(command: HandInResult, *, department: str, by: UUID | None, now: datetime) -> Result:
    """Validate and return a result. Raises: Invalid, TextTooShort, TextTooLong."""
    text = command.text.strip()
    contact = command.contact
    check_storable({"text": command.text, "contact.channel": contact.channel, "contact.note": contact.note})
    check_length(text)
    _check_contact(contact, now=now)
    _check_evidence(command.evidence)
    contact = msgspec.structs.replace(contact, at=contact.at.astimezone(UTC))
    return Result(
        id=command.result_id,
        order_id=command.order_id,
        department=department,
        text=text,
        contact=contact,
        evidence=command.evidence,
        sha256=hash_result(
            command.result_id, command.order_id, text=text, contact=contact, evidence=command.evidence
        ),
        handed_in_at=now,
        handed_in_by=by,
    )


def hash_result(
    result_id: UUID, order_id: UUID, *, text: str, contact: ContactRecord, evidence: tuple[Evidence, ...]
) -> str:
    """Return the SHA-256 (hex) over the RFC 8785 JSON of a result's five parts; `contact.at` in UTC."""
    parts = {
        "result_id": result_id,
        "order_id": order_id,
        "text": text,
        "contact": contact,
        "evidence": evidence,
    }
    return sha256(rfc8785.dumps(msgspec.to_builtins(parts))).hexdigest()


def _check_contact(contact: ContactRecord, *, now: datetime) -> None:
    if contact.at.tzinfo is None or contact.at > now + CLOCK_TOLERANCE:
        raise ContactInvalid(
            "the contact time needs a time zone and cannot be in the future", field="contact.at"
        )
    if not 0 < len(contact.channel.strip()) <= MAX_CHANNEL_LENGTH:
        raise ContactInvalid("say how the reporter was contacted", field="contact.channel")
    if len(contact.note) > MAX_NOTE_LENGTH:
        raise ContactInvalid("the note is too long", field="contact.note")


def _check_evidence(evidence: tuple[Evidence, ...]) -> None:
    if len(evidence) > MAX_EVIDENCE_FILES:
        raise EvidenceInvalid(f"at most {MAX_EVIDENCE_FILES} files", field="evidence")
    if len({piece.media_id for piece in evidence}) != len(evidence):
        raise EvidenceInvalid("each file only once", field="evidence")
    if any(not _is_sha256(piece.sha256) for piece in evidence):
        raise EvidenceInvalid("a hash is 64 hexadecimal digits", field="evidence.sha256")


def _is_sha256(text: str) -> bool:
    return len(text) == SHA256_HEX_DIGITS and set(text) <= set("0123456789abcdef")


class Statement(msgspec.Struct, frozen=True, kw_only=True):
    """A department's statement as handed in. Its text never leaves this database.

    `handed_in_by` is the officer's account, or None if software submitted it.
    """

    id: UUID
    order_id: UUID
    department: str
    kind: StatementKind
    text: str
    legal_basis: str
    sha256: str
    handed_in_at: datetime
    handed_in_by: UUID | None


class NamedStatement(NamedTuple):
    """A command's reference to a statement by id and hash, and the stored statement, if any."""

    id: UUID | None
    sha256: str
    statement: Statement | None


def hand_in_statement(
    command: HandInStatement, *, department: str, by: UUID | None, now: datetime
) -> Statement:
    """Validate and return a statement. Raises: Invalid, TextTooShort, TextTooLong."""
    check_storable({"text": command.text, "legal_basis": command.legal_basis})
    text, basis = command.text.strip(), command.legal_basis.strip()
    check_length(text)
    if len(basis) > MAX_BASIS_LENGTH or (command.kind is StatementKind.RETURN and not basis):
        raise LegalBasisInvalid(
            f"a return needs one, of at most {MAX_BASIS_LENGTH} characters", field="legal_basis"
        )
    return Statement(
        id=command.statement_id,
        order_id=command.order_id,
        department=department,
        kind=command.kind,
        text=text,
        legal_basis=basis,
        sha256=_hash_statement(command, text=text, basis=basis),
        handed_in_at=now,
        handed_in_by=by,
    )


def _hash_statement(command: HandInStatement, *, text: str, basis: str) -> str:
    """Return the SHA-256 (hex) over the RFC 8785 JSON of a statement's five parts."""
    parts = {
        "statement_id": command.statement_id,
        "order_id": command.order_id,
        "kind": command.kind,
        "text": text,
        "legal_basis": basis,
    }
    return sha256(rfc8785.dumps(msgspec.to_builtins(parts))).hexdigest()

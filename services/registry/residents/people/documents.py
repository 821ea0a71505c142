"""The documents 证件 that identify a person: the identity card, passports and travel permits. Pure."""

import re
from datetime import date

from chassis.tables.cells import compact
from chassis.tables.values import normalise_id_number
from contracts.registry.views.people import UNKNOWN_BIRTHDAY, IdKind
from services.registry.residents.people import id_number as numbers

# Older permits add two digits that count the renewals.
_FORMS = {
    IdKind.PASSPORT: re.compile(r"(?=.*[0-9])[A-Z0-9]{5,14}"),
    IdKind.HONG_KONG_MACAO_PERMIT: re.compile(r"[HM][0-9]{8}([0-9]{2})?"),
    IdKind.TAIWAN_PERMIT: re.compile(r"[0-9]{8}([0-9]{2}[A-Z]?)?"),
}
_FAULTS = {
    IdKind.PASSPORT: "not_a_passport",
    IdKind.HONG_KONG_MACAO_PERMIT: "not_a_hong_kong_macao_permit",
    IdKind.TAIWAN_PERMIT: "not_a_taiwan_permit",
}
# A numeric cell with so many digits has lost no leading zero.
USUAL_DIGITS = {IdKind.PASSPORT: 9, IdKind.TAIWAN_PERMIT: 8}
# The first that fits counts. The residence permits 居住证 of people from Hong Kong, Macao and Taiwan have an
# identity number, and so does the household register 户口簿.
_NAMES = {
    IdKind.IDENTITY_CARD: re.compile(r"(中华人民共和国)?(居民|二代|临时)?身份证|.*居住证|(居民)?户口[簿本]"),
    IdKind.PASSPORT: re.compile(r".*(护照|passport).*"),
    IdKind.HONG_KONG_MACAO_PERMIT: re.compile(r"(港澳|香港|澳门)(?!台).*通行证.*|.*回乡证"),
    IdKind.TAIWAN_PERMIT: re.compile(r"台湾.*通行证.*|台胞证"),
}


def parse_id_kind(text: str) -> IdKind | None:
    """Return the kind of document that a word stands for, or None."""
    word = compact(text).lower()[:40]
    return next((kind for kind, names in _NAMES.items() if word == kind or names.fullmatch(word)), None)


def normalise_number(text: str) -> str:
    """Return a typed number as it is stored and searched."""
    return numbers.convert_to_18_digits(normalise_id_number(text))


def find_fault(kind: IdKind, number: str, *, demo: bool, today: date) -> str | None:
    """Return a code word for what is wrong with the number of a document, or None if it is valid."""
    if kind is IdKind.IDENTITY_CARD:
        return numbers.find_fault(number, demo=demo, today=today)
    return None if _FORMS[kind].fullmatch(number) else _FAULTS[kind]


def extract_birthday(kind: IdKind, number: str) -> date:
    """Return the birthday that a valid number contains; only an identity number has one."""
    return numbers.extract_birthday(number) if kind is IdKind.IDENTITY_CARD else UNKNOWN_BIRTHDAY

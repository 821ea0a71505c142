"""Masking of phone and identity numbers in free text, however they are formatted. Pure."""

import re

MASK = "****"
_CHINESE_DIGITS = {"〇": "0", "幺": "1", **dict(zip("零一二三四五六七八九", "0123456789", strict=True))}
_FULL_WIDTH = {chr(code + 0xFEE0): chr(code) for code in range(ord("!"), ord("~") + 1)}
# One character for one, so that a match has the same place in the text itself.
_PLAIN = str.maketrans(_CHINESE_DIGITS | _FULL_WIDTH)

_GAP = r"[\s\-‐‑‒–—―−_.·/()\u200b]{0,3}"
_NEXT = rf"(?:{_GAP}[0-9])"
_KEPT = (
    r"[0-9]{6}-[0-9]{8}-[0-9]{6}",  # the number of a case
    r"(?:19|20)[0-9]{2}(?:[-./][0-9]{1,2}){2}",  # a date
    r"(?:19|20)[0-9]{2}-(?:19|20)[0-9]{2}(?=年)",
    r"[0-9]{7,9}(?=[元块]|平方)",
    r"[0-9]{2,3}\.[0-9]{5,7}",  # degrees of a position
    r"(?<=[路街巷弄栋幢楼座])[0-9]{1,3}[-/ ][0-9]{3,4}(?![-/ ]?[0-9])",  # a house number and a flat
    r"[0-9]{1,4}[-/ ][0-9]{3,4}(?=[室房户])",
)
_MASKED = (
    rf"[0-9]{_NEXT}{{5}}{_GAP}(?:1{_GAP}9|2{_GAP}0){_NEXT}{{9,10}}(?:{_GAP}[Xx])?",  # an identity number
    rf"[0-9]{{6}}{_NEXT}{{9,13}}(?:{_GAP}[Xx])?",  # an old one of 15 digits, or one that is mistyped
    rf"(?:(?:00)?86{_GAP})?1{_GAP}[3-9]{_NEXT}{{8,10}}",  # a mobile, also with a digit too few or too many
    rf"(?:0|86){_NEXT}{{9,11}}",  # a landline with its area code
    rf"[48]00{_NEXT}{{7}}",
    rf"[2-9][0-9]{{2,3}}{_GAP}[0-9]{{4}}",  # a landline without it
    r"[0-9]{7,}[Xx]?",
)
_NUMBER = re.compile(rf"(?<![0-9])(?:(?P<kept>{'|'.join(_KEPT)})|{'|'.join(_MASKED)})(?![0-9])")
_PHONE = re.compile(r"(?:(?:00)?86)?(?P<number>1[3-9][0-9]{9}|0[0-9]{9,11}|[2-9][0-9]{6,7})")
_DIGITS_ONLY = str.maketrans(_FULL_WIDTH)
# What stands before the number of a utility account or of equipment. 住户号码 is a resident's phone.
_LABEL = re.compile(
    r"(?:户号|(?:用户|客户|缴费|设备|设施)编[号码]|(?:供[热暖]|燃气|[水电气暖热]费?)(?:账号|卡号|账户)"
    r"|(?:[水电气热]表|杆|路灯|灯柱|井盖|电梯|变压器|充电桩|消[防火]栓)的?(?:编[号码]|号)|灯杆|表号)"
    r"[为是:：#＃(（\s]{0,3}(?:[A-Za-z]{1,4}-?)?$"
)
_MAX_LABEL_CHARS = 16
# Whatever its label, this may be a mobile, a landline with its area code, an identity number or a bank card.
_PERSONAL = re.compile(r".*1[2-9][0-9]{9}|1[3-9][0-9]{8,10}|(?:0|86)[1-9][0-9]{8,10}|[0-9]{15,}")

# For PostgreSQL, on a text as the search index has it. It matches at least what `mask_numbers` hides.
_INDEXED_DIGIT = f"[0-9{''.join(_CHINESE_DIGITS)}]"
INDEXED_NUMBER = f"{_INDEXED_DIGIT}( ?{_INDEXED_DIGIT}){{6,}}( ?x)?"


def mask_numbers(text: str, *, keep_accounts: bool = False) -> str:
    """Mask the phone and identity numbers in a text, but not dates, amounts or flat numbers.

    `keep_accounts` leaves the labelled numbers of utility accounts and equipment, which a repair needs.
    """
    # Digits go first: in "张三13800000000" the name is no part of the number.
    for spelling in (_DIGITS_ONLY, _PLAIN):
        text = _mask_with_spelling(text, spelling, keep_accounts=keep_accounts)
    return text


def find_phones(text: str) -> list[str]:
    """Return the mobile and landline numbers in a text, as digits that can be dialled."""
    found = (each[0] for each in _NUMBER.finditer(text.translate(_DIGITS_ONLY)) if each["kept"] is None)
    digits = (_PHONE.fullmatch(re.sub("[^0-9Xx]", "", each)) for each in found)
    return [each["number"] for each in digits if each]


def find_numbers(text: str) -> list[str]:
    """Return the numbers that `mask_numbers` hides, as plain digits."""
    spellings = (text.translate(_DIGITS_ONLY), _mask_with_spelling(text, _DIGITS_ONLY).translate(_PLAIN))
    found = (each[0] for spelt in spellings for each in _NUMBER.finditer(spelt) if each["kept"] is None)
    return [re.sub("[^0-9Xx]", "", each) for each in found]


def find_number_spans(text: str, number: str) -> list[tuple[int, int]]:
    """Return the start and end of each place at which a text has this number, however it is formatted."""
    pattern = _GAP.join(filter(str.isalnum, number))
    return [each.span() for each in re.finditer(pattern, text.translate(_PLAIN), re.IGNORECASE)]


def _mask_with_spelling(text: str, spelling: dict[int, str], *, keep_accounts: bool = False) -> str:
    """Mask the numbers that are found after mapping the text's characters through `spelling`."""
    found = [each for each in _NUMBER.finditer(text.translate(spelling)) if each["kept"] is None]
    for each in reversed(found):
        if not (keep_accounts and _is_account(each)):
            text = text[: each.start()] + MASK + text[each.end() :]
    return text


def _is_account(number: re.Match[str]) -> bool:
    """Return whether a number is labelled as a utility account, and is no phone or identity number."""
    label = _LABEL.search(number.string, max(0, number.start() - _MAX_LABEL_CHARS), number.start())
    return label is not None and number[0].isdecimal() and not _PERSONAL.fullmatch(number[0])

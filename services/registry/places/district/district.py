"""What a district may be called, and which emblem and phone numbers it may have. Pure."""

import re
import struct
from collections.abc import Iterable
from datetime import date

import msgspec

from chassis.folding import fold_width
from chassis.refusal import Invalid
from contracts.registry.commands.district import ImprintEntry, NameDistrict, PhoneEntry
from contracts.registry.events import Tier
from contracts.registry.views import district as limits
from contracts.registry.views.district import DistrictPhone, DistrictView, Imprint, ReplyFrame
from services.registry.places.organisation.place import Place
from services.wording import is_printable_line

# Communities and residents may be older than the installation, but no place is older than its district.
_FOUNDED = date(1900, 1, 1)
# Source: GB/T 2260; the first digit is that of the region.
_CODE = re.compile(r"[1-9][0-9]{5}")
_NUMBER = re.compile(r"\+?[0-9(][0-9() -]+[0-9]")
_ICP_FILING = re.compile(r"[\u4e00-\u9fff](ICP[备证]|[AB][12]-)[0-9]{6,12}号?(-[0-9]{1,4}[A-Z]?)?")
_POLICE_FILING = re.compile(r"[\u4e00-\u9fff]公网安备[0-9]{12,16}号?")
_PNG = b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR"
_PNG_END = b"IEND\xaeB`\x82"
_SIZE = struct.Struct(">II")


def build_district_place(command: NameDistrict) -> Place:
    """Build the district's place, which is the root of the tree of places. Raises: Invalid."""
    code = _normalise_digits(command.code)
    name_zh = command.name_zh.strip()
    name_en = command.name_en.strip() or name_zh
    if not _CODE.fullmatch(code):
        raise Invalid("a district's code has six digits, such as 110101", field="code")
    for field, name, longest in (
        ("name_zh", name_zh, limits.MAX_NAME_ZH_LENGTH),
        ("name_en", name_en, limits.MAX_NAME_EN_LENGTH),
    ):
        if not is_printable_line(name, longest):
            raise Invalid("write the district's name in one short line", field=field)
    return Place(
        code=code,
        tier=Tier.DISTRICT,
        parent=None,
        name_zh=name_zh,
        name_en=name_en,
        fictional=False,
        valid_from=_FOUNDED,
    )


def validate_phones(entries: Iterable[PhoneEntry]) -> tuple[DistrictPhone, ...]:
    """Validate the district's phone numbers, and return them normalised. Raises: Invalid."""
    phones = tuple(
        DistrictPhone(label=each.label.strip(), number=validate_number(each.number, "phones"))
        for each in entries
    )
    for each in phones:
        if not is_printable_line(each.label, limits.MAX_LABEL_LENGTH):
            raise Invalid("say in a few words what each number is for", field="phones")
    return phones


def validate_number(typed: str, field: str) -> str:
    """Validate a public phone number, and return it normalised. Raises: Invalid."""
    number = _normalise_digits(typed)
    if not _NUMBER.fullmatch(number):
        raise Invalid("write a phone number in digits, such as 010-12345678", field=field)
    return number


def validate_imprint(entry: ImprintEntry) -> Imprint:
    """Validate the imprint, and return it normalised. Raises: Invalid."""
    icp, police = (
        "".join(_normalise_digits(each).upper().split()) for each in (entry.icp_filing, entry.police_filing)
    )
    if icp and not _ICP_FILING.fullmatch(icp):
        raise Invalid("copy the whole ICP filing number, beginning with the province", field="icp_filing")
    if police and not _POLICE_FILING.fullmatch(police):
        raise Invalid(
            "copy the whole police filing number, beginning with the province", field="police_filing"
        )
    return Imprint(
        authority=" ".join(entry.authority.split()),
        privacy_contact=" ".join(entry.privacy_contact.split()),
        icp_filing=icp,
        police_filing=police,
    )


def validate_reply_frame(frame: ReplyFrame) -> ReplyFrame:
    """Return a frame with each part on one line; a blank heading becomes the usual one. Raises: Invalid."""
    parts = {
        name: " ".join(text.replace("\0", "").split()) for name, text in msgspec.structs.asdict(frame).items()
    }
    parts["phone"] = parts["phone"] and validate_number(parts["phone"], "phone")
    return ReplyFrame(
        **{name: text for name, text in parts.items() if text or name not in {"asked", "found"}}
    )


def check_emblem(content: bytes) -> None:
    """Check by its first and last bytes that a file is a small PNG; nothing here decodes it.

    Raises: Invalid.
    """
    is_png = content.startswith(_PNG) and content.endswith(_PNG_END)
    sides = _SIZE.unpack_from(content, len(_PNG)) if is_png else (0,)
    if len(content) > limits.EMBLEM_BYTES or not all(0 < each <= limits.EMBLEM_PIXELS for each in sides):
        raise Invalid("an emblem is a PNG file of at most 512 by 512 pixels and 512 KB", field="file")


def format_signature(district: DistrictView) -> str:
    """Return the lines that end a message: the district's name and phone numbers; empty without a name."""
    lines = (district.name_zh, *(f"{each.label} {each.number}" for each in district.phones))
    return "\n".join(lines) if district.code else ""


def _normalise_digits(text: str) -> str:
    """Strip surrounding blanks from a text, and convert full-width digits to ASCII digits."""
    return fold_width(text).strip()

"""Tickets that a program sends as JSON. They become the rows of a sheet, and so have the same rules."""

from collections.abc import Mapping
from typing import Annotated, Any

import msgspec

from contracts.intake.views.hotline import SheetKind
from contracts.limits import described, limited
from gateway.tickets import sheet

_Time = Annotated[
    str, described("ISO 8601, or as a spreadsheet has it. Without a zone it is the district's.")
]


class TicketRecord(msgspec.Struct, frozen=True, kw_only=True):
    """A ticket of the city. Without `number` or `text`, its row is faulty and the others are imported."""

    number: str = ""
    title: str = ""
    text: str = ""
    source: Annotated[str, described("How it reached the city, such as 市长信箱.")] = ""
    kind: Annotated[str, described("Such as 咨询 or 投诉.")] = ""
    address: str = ""
    place: Annotated[str, described("The code or name of a grid or a community.")] = ""
    reported: _Time = ""
    due: Annotated[str, described("A time, or a limit such as `5个工作日`.")] = ""
    name: str = ""
    phone: str = ""
    confidential: bool = False
    remarks: Annotated[str, described("The department reads them.")] = ""
    urgency: str = ""
    return_count: Annotated[
        int, limited(minimum=0, maximum=99), described("How often the city has sent the ticket back.")
    ] = 0
    return_reason: str = ""
    returned: _Time = ""
    earlier: Annotated[str, described("The numbers of earlier tickets about the same matter.")] = ""


class TicketRecords(msgspec.Struct, frozen=True, kw_only=True):
    """The tickets to import. In the report, the first of them is row 1."""

    tickets: Annotated[
        tuple[TicketRecord, ...], limited(minItems=1, maxItems=sheet.MAX_ROWS[SheetKind.TICKETS])
    ]
    dry_run: bool = False


def read(body: Mapping[str, Any]) -> sheet.Sheet:
    """Return the tickets of a valid body as a sheet. Raises: InvalidFile."""
    records = msgspec.to_builtins(body["tickets"])
    return sheet.read_records(
        [
            {name: "是" if value is True else str(value) for name, value in each.items() if value}
            for each in records
        ]
    )

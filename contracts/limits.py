"""Types of request fields, with the limits and the descriptions that are published in the HTTP API.

The gateway refuses values outside of the limits. Services do not check them: they have rules of their own,
each with a public code.
"""

import re
from datetime import date, datetime
from typing import Annotated

from msgspec import Meta


def limited(**words: int) -> Meta:
    """Limit a field by keywords of JSON Schema: `minimum`, `maxLength`, `maxItems`."""
    return Meta(extra_json_schema=dict(words))


def described(description: str) -> Meta:
    """Describe a field."""
    return Meta(extra_json_schema={"description": description})


def words(least: int, most: int, *, more: str = "") -> Meta:
    """Document a text's length limits, which its service checks, as prose, `x-minLength` and `x-maxLength`.

    With JSON Schema's own keywords, the gateway would refuse the text as `invalid` instead of with the
    service's code.
    """
    description = f"{least:,} to {most:,} characters" if least else f"Up to {most:,} characters"
    return Meta(extra_json_schema={"description": f"{description}{more}.", **length(least, most)})


def length(least: int, most: int) -> dict[str, int]:
    """Return the keywords that publish the length of a text without having the gateway check it."""
    return {"x-minLength": least, "x-maxLength": most}


def one_of(*values: str) -> Meta:
    """Publish the values that a client may send in a field. The services also accept other values."""
    return Meta(extra={"values": values})


# Of a report, an answer, a reason or a result.
# How much of a report a list shows.
EXCERPT_CHARACTERS = 80
MAX_TEXT_LENGTH = 5_000
# Of the place of a case.
MAX_PLACE_LENGTH = 200
MAX_ADDRESS_LENGTH = 254
# The servers of China's providers rarely accept SMTPUTF8, so addresses are ASCII. Source: RFC 5321, 4.1.2.
EMAIL_ADDRESS = re.compile(
    r"[A-Za-z0-9.!#$%&'*+/=?^_`{|}~-]{1,64}@(?:[A-Za-z0-9-]{1,63}\.)+[A-Za-z0-9-]{2,63}"
)

# A code of the reference data.
Code = Annotated[str, limited(minLength=1, maxLength=64)]
Version = Annotated[int, limited(minimum=1, maximum=2**31 - 1)]
Cursor = Annotated[str, limited(minLength=1, maxLength=512)]
PageSize = Annotated[int, limited(minimum=1, maximum=100)]
# Clients that know nothing of it leave it out, and the commands of these keep their hash.
DoneAt = Annotated[
    datetime,
    described(
        "When it was done, if that was without a connection. It counts if it is after the step before and at "
        "most 72 hours ago; otherwise the time of arrival counts. A result that arrives after its due time "
        "and more than 12 hours after this time is late, unless a dispatcher accepts it."
    ),
]
# Other dates must be in this century: dates beyond it are mistakes, and no calendar covers them.
AnyDay = Annotated[date, Meta(extra={"any_century": True})]
# Intake has a lower limit of its own.
Search = Annotated[
    str,
    limited(minLength=1, maxLength=400, **length(2, 40)),
    described(
        "2 to 40 characters that are part of the text, of the number or, if you may know it, of the address; "
        "of several words, all. Punctuation counts as a blank."
    ),
]
Street = Annotated[
    str,
    limited(minLength=1, maxLength=120),
    described("The code or name of a street: only what lies in it today."),
]

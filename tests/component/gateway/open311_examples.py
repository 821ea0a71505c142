"""The example answers of Open311 GeoReport v2 and of its discovery document: fields, nesting, types.

http://wiki.open311.org/GeoReport_v2/ and http://wiki.open311.org/Service_Discovery/. JSON is the same as XML
without the names of list items; what is empty in XML is null.
"""

from typing import Any, NamedTuple

V2 = "/open311/v2"
NUMBER = "140303-20260302-000001"
_TEXT_ID = "a string: ours begin with 0 or have hyphens"
_NOT_PUBLIC = "null: what people write and photograph is not public"


class Example(NamedTuple):
    """An example of the standard.

    `path` leads through the XML to one item. `fields` are its fields in the example with their types in JSON.
    `deviations` says where ours differ, and why.
    """

    name: str
    method: str
    address: str
    path: tuple[str, ...]
    fields: dict[str, type]
    deviations: dict[str, str]
    status: int = 200


_REQUEST = {
    "service_request_id": int,
    "status": str,
    "status_notes": str,
    "service_name": str,
    "service_code": int,
    "description": str,
    "agency_responsible": str,
    "service_notice": str,
    "requested_datetime": str,
    "updated_datetime": str,
    "expected_datetime": str,
    "address": str,
    "address_id": int,
    "zipcode": int,
    "lat": float,
    "long": float,
    "media_url": str,
}
_OURS = {
    "service_request_id": _TEXT_ID,
    "service_code": _TEXT_ID,
    "address_id": "a string: the code of the grid",
    "description": _NOT_PUBLIC,
    "media_url": _NOT_PUBLIC,
    "zipcode": "null: the district's places have none",
}

EXAMPLES = (
    Example(
        "GET service list",
        "GET",
        f"{V2}/services",
        ("services", "service"),
        {
            "service_code": int,
            "service_name": str,
            "description": str,
            "metadata": bool,
            "type": str,
            "keywords": str,
            "group": str,
        },
        {"service_code": _TEXT_ID},
    ),
    Example(
        "GET service definition",
        "GET",
        f"{V2}/services/0202",
        ("service_definition",),
        {"service_code": str, "attributes": list},
        {"attributes": "empty: the district asks no further questions"},
    ),
    Example(
        "POST service request",
        "POST",
        f"{V2}/requests",
        ("service_requests", "request"),
        {"service_request_id": int, "service_notice": str, "account_id": type(None)},
        {"service_request_id": _TEXT_ID},
    ),
    Example(
        "GET service_request_id from a token",
        "GET",
        f"{V2}/tokens/{NUMBER}",
        ("service_requests", "request"),
        {"service_request_id": int, "token": int},
        {"service_request_id": _TEXT_ID, "token": "the number of the report, which it gets at once"},
    ),
    Example(
        "GET service requests", "GET", f"{V2}/requests", ("service_requests", "request"), _REQUEST, _OURS
    ),
    Example(
        "GET service request",
        "GET",
        f"{V2}/requests/{NUMBER}",
        ("service_requests", "request"),
        _REQUEST,
        _OURS,
    ),
    Example(
        "Errors",
        "POST",
        f"{V2}/requests?with=a-wrong-key",
        ("errors", "error"),
        {"code": int, "description": str},
        {},
        status=403,
    ),
    Example(
        "Discovery",
        "GET",
        "/open311/discovery",
        ("discovery",),
        {"changeset": str, "contact": str, "key_service": str, "endpoints": list},
        {},
    ),
    Example(
        "Discovery: an endpoint",
        "GET",
        "/open311/discovery",
        ("discovery", "endpoints", "endpoint"),
        {"specification": str, "url": str, "changeset": str, "type": str, "formats": list},
        {},
    ),
)

# The arguments of the example of POST, with values of this district.
REPORT: dict[str, Any] = {
    "jurisdiction_id": "city.gov",
    "service_code": "0202",
    "lat": "37.87",
    "long": "113.57",
    "address_string": "桥头街 8 号",
    "email": "smit333@example.org",
    "device_id": "tt222111",
    "account_id": "123456",
    "first_name": "John",
    "last_name": "Smith",
    "phone": "13900139000",
    "description": "A large sinkhole is destroying the street",
    "media_url": "http://example.org/2002/1.jpg",
    "attribute[WHISPAWN]": "123456",
}

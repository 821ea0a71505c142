"""Views that only pass a command or a query on to a service."""

from collections.abc import Callable, Mapping
from typing import Any, cast

import msgspec
from flask import Response

from contracts.rpc import Command, Query
from gateway.app_services import TIMEOUT_S, app_services, principal, send_command, send_query
from gateway.http.headers import command_id, derived_id, expected_version
from gateway.http.parsing import check_path_code
from gateway.http.responses import answer
from gateway.routing.filter_codes import check_codes
from gateway.schemas.derived import fields_of, is_evidence

View = Callable[..., Response]
Check = Callable[[dict[str, Any]], None]
WorkOut = Callable[[Mapping[str, Any]], Mapping[str, Any]]
Finish = Callable[[Any], msgspec.Struct]


def list_generated_fields(message: type[Command[Any]], makes: str) -> frozenset[str]:
    """Return the fields of a command that the gateway fills in."""
    by_name = {"command_id", "expected_version", f"{makes}_id"} & {*message.__struct_fields__}
    return frozenset({*by_name, *message.worked_out})


def make_command_view(
    message: type[Command[Any]],
    *,
    makes: str,
    status: int,
    location: str,
    check: Check | None,
    work_out: WorkOut | None,
) -> View:
    """Return the view for a command.

    `makes` names the object that the command creates. Its id is derived from the command id, so that a retry
    creates nothing new. `location` is the new object's path, with fields of the receipt in braces. `check`
    validates the body first, and `work_out` computes further fields of the command from the others.
    """
    generated = list_generated_fields(message, makes)
    files = [field.name for field in fields_of(message) if is_evidence(field)]

    def view(body: dict[str, Any], **path: Any) -> Response:
        if check is not None:
            check(body)
        params = {**body, **_validate_path(path)}
        if "command_id" in generated:
            params["command_id"] = command_id(principal().subject)
        if "expected_version" in generated:
            params["expected_version"] = expected_version()
        if makes:
            params[f"{makes}_id"] = derived_id(params["command_id"], makes)
        for name in files:
            params[name] = app_services().uploads.evidence(
                body[name], owner=principal().subject, on_record=message.service not in {"intake", "dispatch"}
            )
        if work_out is not None:
            params |= work_out(params)
        receipt = cast("msgspec.Struct", send_command(message(**params)))
        return answer(receipt, status=status, location=location.format_map(msgspec.structs.asdict(receipt)))

    return view


def make_query_view(
    message: type[Query[Any]],
    finish: Finish | None = None,
    check: Check | None = None,
    *,
    work_out: WorkOut | None = None,
    timeout_s: float = TIMEOUT_S,
) -> View:
    """Return the view for a query; `finish` can add to the answer of the service."""

    def view(query: dict[str, Any] | None = None, **path: Any) -> Response:
        query = query or {}
        if check is not None:
            check(query)
        params = {**query, **_validate_path(path), **(work_out(query) if work_out else {})}
        found = cast("msgspec.Struct", send_query(message(**params), timeout_s=timeout_s))
        if getattr(found, "items", None) == () and query.get("cursor") is None:
            check_codes(query)
        return answer(found if finish is None else finish(found))

    return view


def _validate_path(path: dict[str, Any]) -> dict[str, Any]:
    """Return the variables of a path after checking its codes. Raises: NotFound."""
    return {name: check_path_code(part) if isinstance(part, str) else part for name, part in path.items()}

"""Declaration of routes: their access, parameters, answer and possible refusals.

flask-smorest derives the parsing and the OpenAPI document from it.
"""

import re
from collections.abc import Callable, Collection, Sequence
from functools import wraps
from inspect import cleandoc
from typing import Any, ClassVar, cast

import marshmallow as ma
import msgspec
from flask import Response, request
from flask_smorest import Blueprint

from contracts.rpc import Command, Query
from gateway.app_services import TIMEOUT_S
from gateway.auth.access import Access
from gateway.http.parsing import Parser
from gateway.http.responses import JSON, PREFIX, has_version
from gateway.routing.forwarding import (
    Check,
    Finish,
    WorkOut,
    list_generated_fields,
    make_command_view,
    make_query_view,
)
from gateway.schemas.derived import body_of, query_of

_PARAMETER = re.compile(r"<(?:[^:>]*:)?(\w+)>")
_parser = Parser()


class Operation(msgspec.Struct, frozen=True, kw_only=True):
    """The declaration of a route, except its arguments."""

    access: Access
    # Whether other programs may rely on the route. If not, it is only for our own client and may change.
    public_api: bool
    name: str
    answer: Any
    status: int
    # Other statuses with the same body.
    other_statuses: Sequence[int]
    problems: Sequence[str]
    keyed: bool
    versioned: bool
    multipart: bool
    # Whether the body is a part of a file: "" for no, "optional" or "required".
    pieces: str
    # Headers that the request must have.
    required_headers: Sequence[str]
    binary: Sequence[str]
    headers: Sequence[str]
    example: Any


class _Blueprint(Blueprint):  # type: ignore[misc]
    """flask-smorest's blueprint, with the gateway's own parser."""

    ARGUMENTS_PARSER: ClassVar[Parser] = _parser


class Routes:
    """The routes of one part of the API."""

    def __init__(self, name: str, description: str) -> None:
        self.blueprint = _Blueprint(name, name, description=description, url_prefix=PREFIX)
        self.operations: dict[tuple[str, str], Operation] = {}

    def query(
        self,
        path: str,
        message: type[Query[Any]],
        access: Access,
        *,
        public_api: bool = False,
        name: str = "",
        without: Collection[str] = (),
        check: Check | None = None,
        work_out: WorkOut | None = None,
        finish: Finish | None = None,
        problems: Sequence[str] = (),
        timeout_s: float = TIMEOUT_S,
    ) -> None:
        """Declare a route for a query. The query's fields that are not in the path become query parameters.

        `check` validates the parameters first, `work_out` computes further fields of the query, and `finish`
        can add to the service's answer.
        """
        schema = query_of(message, without={*_PARAMETER.findall(path), *without})
        view = self.view(
            "GET",
            path,
            access,
            public_api=public_api,
            answer=message.answer_type(),
            query=schema,
            problems=problems,
        )
        forward = make_query_view(message, finish, check, work_out=work_out, timeout_s=timeout_s)
        view(_name_view(forward, name or message.method, message))

    def command(
        self,
        path: str,
        message: type[Command[Any]],
        access: Access,
        *,
        public_api: bool = False,
        name: str = "",
        makes: str = "",
        status: int = 200,
        location: str = "",
        check: Check | None = None,
        work_out: WorkOut | None = None,
        problems: Sequence[str] = (),
        example: Any = None,
    ) -> None:
        """Declare a route for a command. The body has the fields that the gateway does not fill in.

        See `make_command_view` for the meaning of `makes`, `check`, `work_out` and `location`.
        """
        filled_in = {*_PARAMETER.findall(path), *list_generated_fields(message, makes)}
        view = self.view(
            "POST",
            path,
            access,
            public_api=public_api,
            answer=message.answer_type(),
            body=body_of(message, without=filled_in),
            status=status,
            problems=problems,
            keyed="command_id" in filled_in,
            versioned="expected_version" in filled_in,
            headers=("Location",) if location else (),
            example=example,
        )
        passed_on = make_command_view(
            message, makes=makes, status=status, location=location, check=check, work_out=work_out
        )
        view(_name_view(passed_on, name or message.method, message))

    def view[View: Callable[..., Response]](
        self,
        method: str,
        path: str,
        access: Access,
        *,
        public_api: bool = False,
        answer: Any = None,
        query: type[ma.Schema] | None = None,
        body: type[ma.Schema] | None = None,
        form: type[ma.Schema] | None = None,
        or_body: type[ma.Schema] | None = None,
        status: int = 200,
        other_statuses: Sequence[int] = (),
        problems: Sequence[str] = (),
        keyed: bool | None = None,
        versioned: bool = False,
        pieces: str = "",
        required_headers: Sequence[str] = (),
        binary: Sequence[str] = (),
        headers: Sequence[str] = (),
        example: Any = None,
    ) -> Callable[[View], View]:
        """Declare a route with its own view. By default a POST needs an idempotency key.

        `or_body` documents JSON that may be sent instead of the `form`. The view reads it with `read_json`.
        """

        def declare(view: View) -> View:
            self.operations[method, f"{PREFIX}{path}"] = Operation(
                access=access,
                public_api=public_api,
                name=view.__name__,
                answer=answer,
                status=status,
                other_statuses=other_statuses,
                problems=problems,
                keyed=method == "POST" if keyed is None else keyed,
                versioned=versioned,
                multipart=form is not None,
                pieces=pieces,
                required_headers=required_headers,
                binary=binary,
                headers=(*headers, "ETag") if has_version(answer) else headers,
                example=example,
            )
            function: Any = view
            # One instance for all requests; webargs would make one of a class for each.
            schemas = {"json": body, "query": query, "form": form}
            arguments = [(where, schema()) for where, schema in schemas.items() if schema is not None]
            for location, schema in reversed(arguments):
                function = self.blueprint.arguments(
                    schema, location=location, example=None if or_body else example
                )(function)
            if or_body is not None:
                function = self.blueprint.doc(
                    requestBody={"content": {JSON: {"schema": or_body, "example": example}}}
                )(function)
            if arguments:
                function = _with_argument_parsing(view, arguments, described=function)
            self.blueprint.add_url_rule(
                path, view.__name__, function, methods=[method], provide_automatic_options=False
            )
            return cast("View", function)

        return declare


def _with_argument_parsing[View: Callable[..., Response]](
    view: View, arguments: Sequence[tuple[str, ma.Schema]], *, described: View
) -> View:
    """Wrap a view so that its arguments are parsed directly, in fewer steps than flask-smorest takes.

    `described` is the same view with flask-smorest's decorators, whose documentation is copied.
    """

    @wraps(described)
    def run(**path: Any) -> Response:
        return view(*[_parser.read(request, schema, location) for location, schema in arguments], **path)

    return cast("View", run)


def _name_view[View: Callable[..., Response]](view: View, name: str, message: type[msgspec.Struct]) -> View:
    """Name a view, and use the message's docstring as its description."""
    view.__name__, view.__doc__ = name, cleandoc(message.__doc__ or "")
    return view

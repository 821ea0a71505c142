"""Finds breaking changes in the HTTP API, operation by operation."""

from collections.abc import Iterator

from tools.compatibility.breaks import Break, find_removed_names
from tools.compatibility.inputs import Inputs
from tools.compatibility.operations import Document, Operation, parse_operations
from tools.compatibility.outputs import Outputs
from tools.compatibility.schemas import Reader, Schema


def find_breaks(released: Document, today: Document) -> Iterator[Break]:
    """Yield every breaking change between a released OpenAPI document and the current one."""
    comparison = _Comparison(Reader(released), Reader(today))
    operations_today = parse_operations(today)
    for name, operation in parse_operations(released).items():
        if name in operations_today:
            yield from comparison.find_breaks(name, operation, operations_today[name])
        else:
            yield Break(name, "the operation is gone", "Leave it its method and its path")


# An operation that everybody may use now refuses nobody for their session.
_SESSION_REFUSALS = frozenset({"401 unauthenticated", "403 forbidden"})


class _Comparison:
    """Compares the operations of a released OpenAPI document with those of the current document."""

    def __init__(self, released: Reader, today: Reader) -> None:
        self._inputs = Inputs(released, today)
        self._outputs = Outputs(released, today)

    def find_breaks(self, where: str, released: Operation, today: Operation) -> Iterator[Break]:
        """Yield the breaking changes of one operation."""
        yield from self._compare_parameters(where, released.parameters, today.parameters)
        yield from self._compare_request_bodies(f"{where} body", released.body, today.body)
        yield from self._compare_responses(where, released.answers, today.answers)
        is_public, was_public = not today.sessions, not released.sessions
        refusals = released.refusals - _SESSION_REFUSALS if is_public else released.refusals
        yield from find_removed_names("refusal", refusals, today.refusals, "Refuse as before", where=where)
        if was_public and not is_public:
            yield Break(where, "one has to sign in now", "Let everybody ask")
        elif not is_public:
            yield from find_removed_names(
                "session", released.sessions, today.sessions, "Let people in as before", where=where
            )

    def _compare_parameters(
        self, where: str, released: dict[str, Schema], today: dict[str, Schema]
    ) -> Iterator[Break]:
        yield from find_removed_names("parameter", released, today, "Take it as before", where=where)
        for name, parameter in today.items():
            was = released.get(name, {})
            if parameter.get("required") and not was.get("required"):
                yield Break(f"{where} {name}", "it has to be sent now", "Give it a default")
            if was:
                yield from self._inputs.find_breaks(was["schema"], parameter["schema"], f"{where} {name}")

    def _compare_request_bodies(self, where: str, released: Schema, today: Schema) -> Iterator[Break]:
        if today.get("required") and not released.get("required"):
            yield Break(where, "it has to be sent now", "Do without it")
        taken = today.get("content", {})
        for type_, content in released.get("content", {}).items():
            if type_ in taken:
                yield from self._inputs.find_breaks(content["schema"], taken[type_]["schema"], where)
            else:
                yield Break(where, f"{type_} is not taken any more", "Take it beside the new type")

    def _compare_responses(
        self, where: str, released: dict[str, Schema], today: dict[str, Schema]
    ) -> Iterator[Break]:
        yield from find_removed_names("status", released, today, "Answer with the same status", where=where)
        for status in released.keys() & today.keys():
            was, is_ = released[status], today[status]
            place = f"{where} {status}"
            yield from find_removed_names(
                "header", was.get("headers", {}), is_.get("headers", {}), "Send it as before", where=place
            )
            contents = is_.get("content", {})
            yield from find_removed_names(
                "type", was.get("content", {}), contents, "Answer with the same type", where=place
            )
            for type_ in was.get("content", {}).keys() & contents.keys():
                yield from self._outputs.find_breaks(
                    was["content"][type_]["schema"], contents[type_]["schema"], place
                )

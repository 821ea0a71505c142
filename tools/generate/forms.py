"""Generates the web client's forms from the OpenAPI document.

There is one form for each step of a case, an order, the joint conference, a topic, a hearing and a vote.
"""

import json
import re
from collections.abc import Iterator
from typing import Any

from contracts.dispatch.commands import NO_ANSWER
from contracts.readers import KEYWORD
from gateway.openapi import describe_all_routes
from ops.cell import REPOSITORY

PATH = REPOSITORY / "web" / "src" / "steps" / "forms.json"
PREFIX = "/api/v1"

Field = dict[str, Any]

# Steps of topics and hearings have names that others have too, such as `archive`.
_STEP_NAMES = {
    "admit_topic": "topic.admit",
    "decline_topic": "topic.decline",
    "withdraw_topic": "topic.withdraw",
    "edit_draft": "edit",
    "edit_hearing": "hearing.edit",
    "notice_hearing": "hearing.notice",
    "correct_hearing_venue": "hearing.correct_venue",
    "correct_hearing_title": "hearing.correct_title",
    "correct_topic_title": "topic.correct_title",
    "lock_seats": "hearing.lock_seats",
    "write_minutes": "hearing.write_minutes",
    "record_opinion": "hearing.record_opinion",
    "correct_opinion": "hearing.correct_opinion",
    "answer_opinion": "hearing.answer_opinion",
    "publish_report": "hearing.publish_report",
    "dispatch_hearing": "hearing.dispatch",
    "record_follow_up": "hearing.record_follow_up",
    "reconvene_assembly": "assembly.reconvene",
    "count_hands": "assembly.count_hands",
    "correct_hands": "assembly.correct_hands",
    "answer_assembly_objection": "assembly.answer_objection",
    "dispatch_point": "assembly.dispatch",
}
# One address is for many steps of a hearing; these need a reason.
_MOVES_OF_HEARING = "move_hearing"
_MOVES_OF_ASSEMBLY = "move_assembly"
_NEED_A_REASON = {"adjourn", "cancel", "to_assembly", "take_no_action"}

# What a department's software names instead of a text or a result, and what a phone says that was offline.
_NOT_ASKED = {"done_at", "result_id", "result_sha256", "statement_id", "statement_sha256"}
# Elections and their repetitions have their own forms. `confirmed` is asked for once it is needed.
_NOT_ASKED |= {"confirmed", "run_off_of", "repeats"}
# The words of a recording are typed beside it.
_NOT_ASKED |= {"heard"}
# The page of an assembly knows these.
_NOT_ASKED |= {"objection_id", "further", "as_announced"}
# The form that announces a vote sets these itself.
_NOT_ASKED |= {"places", "automatic"}
# A vote with ballot boxes has its own form for the notice.
_NOT_ASKED |= {"online_until", "polls_open_at"}
# Only the check of an incident names buildings, which it takes from the incident.
_NOT_ASKED |= {"still_affected"}
# A recall has its own form, which lists the members in office.
_NOT_ASKED |= {"recalls"}
_NOT_OF_A_DRAFT = {"subject", "seats", "office"}
# Steps of elections have forms of their own, which find electors by name.
_WITHOUT_FORM = {"name_candidates", "withdraw_candidate", "give_mandate", "revoke_mandate"}
# So have the steps whose routes have these tags.
_WITH_PANEL = {"applications", "boxes", "conclusions", "mediation", "outcomes", "petitions"}
# Fields whose schema does not say what their codes or ids stand for.
_KINDS = {
    "category": "category",
    "lead": "department",
    "department": "department",
    "accused_department": "department",
    "suggested": "department",
    "co_handlers": "departments",
    "departments": "departments",
    "communities": "communities",
    "grid": "grid",
    "building": "building",
    "master": "case",
    "media": "media",
    "place": "place",
    "topic_id": "topic",
    "registration_id": "seat",
    "subject": "subject",
    "topic_subject": "subject",
    "rule": "rule",
    "items": "work",
    "actions": "work",
    "held_at": "ahead",
    "registration_until": "ahead",
    "studied_on": "past",
    "opens_at": "ahead",
    "closes_at": "ahead",
    "extended_until": "ahead",
}
# A resolution's action, never a person's; and a roll that only a committee's election has.
_NOT_OFFERED = {"meeting", "representatives", None}
# In the order in which people think; the document sorts its fields by name.
_ORDER = (
    *("registration_id", "opens_at", "closes_at", "extended_until", "studied_on", "place"),
    *("title", "seats", "held_at", "venue", "registration_until", "held_on", "members", "present"),
    *("yes", "no", "abstain", "attends", "departments", "communities"),
    *("category", "lead", "co_handlers", "department", "master", "resolved", "score", "days", "review_on"),
    *("accepted", "written", "building"),
    *("address", "grid", "reason", "planned", "text", "question", "legal_basis", "suggested"),
    *("evidence", "point"),
)
# Any channel is accepted; these are offered.
_USUAL_VALUES = {"contact.channel": ["phone", "door", "app", "hotline", NO_ANSWER]}
_FORMATS = {"date": "day", "date-time": "moment"}
_MAX_LINE_CHARS = 500


def build_forms(api: dict[str, Any]) -> dict[str, Any]:
    """Return the path and the fields of each step, by the step's name in its life cycle."""
    forms: dict[str, Any] = {}
    for path, operations in api["paths"].items():
        operation = operations.get("post", {})
        if operation.get("operationId") == _MOVES_OF_HEARING:
            forms |= dict(_iter_hearing_forms(api, path, operation))
        if operation.get("operationId") == _MOVES_OF_ASSEMBLY:
            forms |= dict(_iter_assembly_forms(api, path, operation))
        if not _is_step(path, operation):
            continue
        name = operation["operationId"]
        step = _STEP_NAMES.get(name) or re.sub("_(case|order|vote)$", "", name)
        forms[step] = {"path": path.removeprefix(PREFIX), "fields": _list_fields(api, path, operation)}
    # The route that lifts a confidential mark also releases a case that has none.
    return forms | {"release": forms["lift_confidentiality"]}


def _list_fields(api: dict[str, Any], path: str, operation: dict[str, Any]) -> list[Field]:
    """Return the fields of a step's form: the path's parameters other than ids, then those of the body."""
    names_in_path = [name for name in re.findall(r"{(\w+)}", path) if not name.endswith("_id")]
    of_path = [_build_field(name, {"type": "string"}, is_required=True) for name in names_in_path]
    body = _resolve(api, operation["requestBody"]["content"]["application/json"]["schema"])
    of_body = sorted(_iter_fields(api, body), key=_rank_field)
    if operation["operationId"] in ("draft_vote", "edit_draft"):
        of_body = [field for field in of_body if field["name"] not in _NOT_OF_A_DRAFT]
    return [*of_path, *of_body]


def _iter_hearing_forms(
    api: dict[str, Any], path: str, operation: dict[str, Any]
) -> Iterator[tuple[str, Any]]:
    """Yield a name and a form for each of the hearing's steps that share this route.

    The form sends the step as a `fixed` value, and asks for a reason if the step needs one.
    """
    body = _resolve(api, operation["requestBody"]["content"]["application/json"]["schema"])
    for step in _resolve(api, body["properties"]["step"])["enum"]:
        reason = [_build_field("reason", body["properties"]["reason"], is_required=True)]
        yield (
            f"hearing.{step}",
            {
                "path": path.removeprefix(PREFIX),
                "fixed": {"step": step},
                "fields": reason if step in _NEED_A_REASON else [],
            },
        )


def _iter_assembly_forms(
    api: dict[str, Any], path: str, operation: dict[str, Any]
) -> Iterator[tuple[str, Any]]:
    """Yield the forms of the assembly steps that take a reason; its page has buttons for the others."""
    for _, form in _iter_hearing_forms(api, path, operation):
        if form["fields"]:
            yield f"assembly.{form['fixed']['step']}", form


def _is_step(path: str, operation: dict[str, Any]) -> bool:
    """Return whether an operation is a step that gets a generated form.

    These are the steps in `_STEP_NAMES`, those of the joint conference, drafting a vote, and versioned
    changes of a case, an order or a vote. Steps for which the client has a form of its own are left out.
    """
    is_versioned = any(each.get("name") == "If-Match" for each in operation.get("parameters", ()))
    is_of_meeting = bool(operation) and path.startswith(f"{PREFIX}/conference/")
    if operation.get("operationId") in _WITHOUT_FORM or _WITH_PANEL.intersection(operation.get("tags", ())):
        return False
    has_id = any(name in path for name in ("{case_id}", "{order_id}", "{vote_id}"))
    is_named = operation.get("operationId") in _STEP_NAMES
    return is_named or is_of_meeting or path == f"{PREFIX}/votes" or (is_versioned and has_id)


def _resolve(api: dict[str, Any], schema: dict[str, Any]) -> dict[str, Any]:
    """Return the schema that a `$ref` names; of a nullable `anyOf`, the first alternative is taken."""
    schema = schema.get("anyOf", [schema])[0]
    name = schema.get("$ref", "").rpartition("/")[2]
    named: dict[str, dict[str, Any]] = api["components"]["schemas"]
    return named[name] if name else schema


def _iter_fields(api: dict[str, Any], schema: dict[str, Any], within: str = "") -> Iterator[Field]:
    """Yield the form fields of a request body; nested fields get dotted names such as `contact.at`."""
    for name, each in schema.get("properties", {}).items():
        if name in _NOT_ASKED:
            continue
        found, is_required = _resolve(api, each), name in schema.get("required", ())
        if "longitude_deg" in found.get("properties", {}):
            yield {"name": name, "kind": "point"}
        elif "properties" in found:
            yield from _iter_fields(api, found, within=f"{name}.")
        else:
            yield _build_field(f"{within}{name}", found, is_required=is_required)


def _rank_field(field: Field) -> int:
    return _ORDER.index(field["name"]) if field["name"] in _ORDER else len(_ORDER)


def _build_field(name: str, schema: dict[str, Any], *, is_required: bool) -> Field:
    field: Field = {"name": name, **_choose_input_type(name, schema)}
    return {**field, "required": True} if is_required else field


def _choose_input_type(name: str, schema: dict[str, Any]) -> Field:
    """Return a field's input type and limits. Raises: ValueError if forms do not support the type."""
    form = schema.get("format")
    types = schema["type"] if isinstance(schema["type"], list) else [schema["type"]]
    found: Field = {}
    match types[0]:
        case _ if name in _KINDS:
            found = {"kind": _KINDS[name]}
        case "string" if values := schema.get("enum") or _USUAL_VALUES.get(name):
            found = {"kind": "choice", "values": [each for each in values if each not in _NOT_OFFERED]}
        case "string" if form in _FORMATS:
            found = {"kind": _FORMATS[form]}
        case "string" if form is None:
            found = _build_text_field(schema)
        case "boolean":
            found = {"kind": "flag"}
        case "integer":
            found = {"kind": "number", "least": schema["minimum"], "most": schema["maximum"]}
        case "array" if schema["items"].get("format") == "uuid":
            found = {"kind": "files"}
    if not found:
        raise ValueError(f"no form can ask for {name}: {schema}")
    return found


def _build_text_field(schema: dict[str, Any]) -> Field:
    """Return a one-line or multi-line text field, with its length limits and who may read the text."""
    least, most = schema.get("x-minLength", 0), schema.get("x-maxLength", 0)
    limits = {"least": least, "most": most} if most else {}
    readers = {"readers": schema[KEYWORD]} if KEYWORD in schema else {}
    return {"kind": "text" if most > _MAX_LINE_CHARS else "line", **limits, **readers}


def render_forms() -> str:
    """Return the forms as JSON, one field per line."""
    forms = build_forms(describe_all_routes())
    steps = (f'  "{step}": {_render_form(forms[step])}' for step in sorted(forms))
    return "{\n" + ",\n".join(steps) + "\n}\n"


def _render_form(form: dict[str, Any]) -> str:
    """Return one form as JSON, with each field on a line of its own."""
    fields = ",\n".join(f"    {json.dumps(each)}" for each in form["fields"])
    listed = f"[\n{fields}\n  ]" if fields else "[]"
    fixed = f', "fixed": {json.dumps(form["fixed"])}' if "fixed" in form else ""
    return f'{{ "path": "{form["path"]}"{fixed}, "fields": {listed} }}'


def write() -> None:
    """Write the forms' JSON file into the web client's sources."""
    PATH.write_text(render_forms(), encoding="utf-8")


if __name__ == "__main__":
    write()

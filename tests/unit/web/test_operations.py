"""Whatever a person can change through the HTTP API has a screen."""

import re

import pytest

from tests.unit.web.operations import API, OPERATIONS, Operation
from tests.unit.web.test_texts import COMMENT, COMPONENTS, MODULES
from tools.generate import forms

# No person needs these.
FOR_PROGRAMS = {
    "hand_in_result": "a department's software; an officer's completion carries its result",
    "hand_in_statement": "a department's software; an officer's request carries its reasons",
    "draft_hearing": "programs; the desk drafts and announces a hearing at once",
    "make_sandbox_order": "whoever tests a department's software",
    "add_piece": "a part of the tus protocol, which `outbox/resumable.ts` sends to the address it is given",
    "give_upload_up": "a part of the tus protocol; an upload that nobody finishes is deleted after a week",
    "rule_outcome": "changes nothing: it computes an outcome for counts that are made up",
}

SOURCES = [COMMENT.sub("", each.read_text("utf-8")) for each in (*COMPONENTS, *MODULES)]
_READERS = r"\b(?:read\w*|use\w*Query)\(\s*(?:\(\) =>)?|\bapi\.get\(|\bgetResponse\(|filteredUrl\(|Filter<"
_READING = rf"(?:{_READERS})\s*(?:url\()?\s*$"


def is_sent(operation: Operation, source: str) -> bool:
    """Return whether a source file names an operation's path other than to read it."""
    if operation.method != "post" and f"api.{operation.method}(" not in source:
        return False
    path = re.escape(f"'{operation.path}'")
    # A path that is given a name is followed to where that name is used.
    named = re.findall(rf"const (\w+) = url\({path}", source)
    used = re.sub(rf"const \w+ = url\({path}", "", source)
    places = re.finditer("|".join([path, *(rf"\b{name}\b" for name in named)]), used)
    return any(not re.search(_READING, used[max(0, each.start() - 80) : each.start()]) for each in places)


# Pages open a generated form wherever the server offers its step.
WITH_FORM = {form["path"] for form in forms.build_forms(API).values()}


def has_screen(operation: Operation) -> bool:
    has_form = operation.method == "post" and operation.path in WITH_FORM
    return has_form or any(is_sent(operation, source) for source in SOURCES)


def test_a_writing_operation_has_a_screen_or_is_for_programs() -> None:
    without = {name for name, each in OPERATIONS.items() if not has_screen(each)}
    assert without - FOR_PROGRAMS.keys() == set(), "give it a screen"


def test_an_operation_that_has_got_a_screen_or_is_gone_leaves_the_list() -> None:
    assert {name for name in FOR_PROGRAMS if name not in OPERATIONS or has_screen(OPERATIONS[name])} == set()


@pytest.mark.parametrize(
    ("method", "source", "counts"),
    [
        ("post", "api.post(url('/things/{id}', { id }))", True),
        ("post", "keep({ path: url('/things/{id}', thing) })", True),
        ("post", "useQuery(() => url('/things/{id}', { id }))", False),
        ("post", "useListQuery(() =>\n  url('/things/{id}', { id }))", False),
        ("post", "api.get(url('/things/{id}', { id }))", False),
        ("post", "api.post(url('/things/{id}/parts', { id }))", False),
        ("post", "const path = url('/things/{id}', thing)\nuseQuery(() => path)", False),
        ("post", "const path = url('/things/{id}', thing)\nuseQuery(() => path)\ntake(path, {})", True),
        ("delete", "api.post(url('/things/{id}', { id }))", False),
        ("delete", "api.delete(url('/things/{id}', { id }))", True),
    ],
)
def test_reading_a_path_is_no_screen_for_writing_to_it(method: str, source: str, *, counts: bool) -> None:
    assert is_sent(Operation("change", method, "/things/{id}", {}), source) is counts

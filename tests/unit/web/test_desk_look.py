"""Tests that the desk's pages use the shared components, and bring no second kind of their own."""

import re
from pathlib import Path

import pytest

DESK = Path(__file__).parents[3] / "web/src/desk"

# What a component must not contain, and the components that may.
RULES = {
    "a tab bar: use ui/Tabs.vue": (r"""role="tab|:aria-current="[^"]*'page'""", {"frame/Sidebar.vue"}),
    "a file input: use forms/FileButton.vue": (r'type="file"', set()),
    "a state label: use ui/Tag.vue": (r'class="(tag|badge|pill)[ "]', set()),
    "a centred page: use ui/layout/PageLayout.vue": (r"max-width: \d+rem;\s+margin: 0 auto", set()),
    "another look for all buttons": (
        r"(?m)^\.button \{[^}]*\b(background|border|color)",
        {"cases/FilterChips.vue"},
    ),
}


@pytest.mark.parametrize("rule", RULES)
def test_no_desk_component_has_its_own(rule):
    pattern, allowed = RULES[rule]
    found = {
        path.relative_to(DESK).as_posix()
        for path in DESK.rglob("*.vue")
        if re.search(pattern, path.read_text("utf-8"))
    }
    assert found <= allowed

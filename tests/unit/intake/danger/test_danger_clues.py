"""The clues by which the recogniser skips lines of rules never hide a match."""

from pathlib import Path

from hypothesis import given
from hypothesis import strategies as st

from services.intake.recognition import patterns
from services.intake.recognition.defaults import load_default_rules
from services.intake.recognition.patterns import list_fragments, normalise, parse_line, split_alternatives

RULES = load_default_rules()
LISTS = {normalise(each.name).strip(): split_alternatives(each.words) for each in RULES.lists}
LINES = [parse_line(text, LISTS) for rule in RULES.rules for text in rule.lines]
EXAMPLES = normalise(Path(patterns.__file__).with_name("examples.txt").read_text("utf-8")).splitlines()

words = st.text("燃气漏ab", min_size=1, max_size=3)
pieces = st.lists(words | st.just("{人}"), min_size=1, max_size=3)


@given(pieces, st.sampled_from(["", "*", " * "]), st.lists(words, min_size=1, max_size=3), st.data())
def test_a_text_that_matches_any_line_has_one_of_its_clues(parts, joint, listed, data):
    line = parse_line(joint.join(parts), {"人": tuple(listed)})
    text = data.draw(st.sampled_from(["", "了"])).join(
        data.draw(st.sampled_from(listed)) if each == "{人}" else each for each in parts
    )
    assert not line.event.search(text) or line.clues & list_fragments(text)


def test_no_example_loses_a_match_of_the_built_in_rules():
    matches = [(line, text) for text in EXAMPLES[::5] for line in LINES if line.event.search(text)]
    assert len(matches) > 50
    assert [text for line, text in matches if not line.clues & list_fragments(text)] == []


def test_an_ordinary_report_is_searched_with_a_small_part_of_the_rules():
    fragments = list_fragments("路灯不亮,夜间行走不便,请尽快维修。")
    searched = sum(len(line.event.pattern) for line in LINES if line.clues & fragments)
    assert searched < sum(len(line.event.pattern) for line in LINES) / 5

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from contracts.nesting import MAX_DEPTH, NestingError, check_depth


def nested(depth, text):
    value = text
    for level in range(depth):
        value = [text, value] if level % 2 else {text: value}
    return json.dumps(value, ensure_ascii=False).encode()


@given(st.text('[]{}"\\路', max_size=6))
def test_the_limit_is_exact_whatever_the_strings_contain(text):
    assert check_depth(nested(MAX_DEPTH, text)) == nested(MAX_DEPTH, text)
    with pytest.raises(NestingError):
        check_depth(nested(MAX_DEPTH + 1, text))


def test_a_long_flat_list_is_not_deep():
    outline = json.dumps([[113.5, 37.8]] * 10_000)
    assert check_depth(outline) == outline.encode()

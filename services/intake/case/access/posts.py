"""Finds mentions of a community's staff posts and local organisations in a text. Pure.

`posts.json` has a pattern for each group, written for folded text.
"""

import json
import re
from importlib.resources import files

from chassis.folding import fold_text

_GROUPS = json.loads(files("services.intake.case.access").joinpath("posts.json").read_bytes())
_POSTS = re.compile("|".join(_GROUPS.values()))
# People put these inside a word, by accident or to get past a filter.
_FILLERS = re.compile(r"(?<=[\u4e00-\u9fff])[\s*·._\-]+(?=[\u4e00-\u9fff])")


def names_post(text: str) -> bool:
    """Return whether a text mentions a staff post or a local organisation, whatever it says about them."""
    plain = fold_text(text)
    return any(_POSTS.search(each) for each in (plain, _FILLERS.sub("", plain)))

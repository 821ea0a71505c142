"""Makes the code of a department from its name. Pure."""

import re
from collections.abc import Container
from itertools import product
from string import ascii_uppercase

from chassis.pinyin import to_pinyin

_MIN_LENGTH, _MAX_STEM_LENGTH = 3, 6


def make_code(name: str, taken: Container[str]) -> str:
    """Return the initials of a name's pinyin as a code that is free: `LYJ` for 林业局, else `LYJA`."""
    initials = "".join(to_pinyin(character)[:1] for character in name).upper()
    stem = re.sub(r"[^A-Z]", "", initials)[:_MAX_STEM_LENGTH].ljust(_MIN_LENGTH, "X")
    endings = ("".join(each) for length in range(3) for each in product(ascii_uppercase, repeat=length))
    return next(code for ending in endings if (code := stem + ending) not in taken)

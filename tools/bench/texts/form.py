"""How often the category that a resident's form offers is right. The form guesses on the device."""

import csv
import json
import subprocess
from collections.abc import Iterator, Sequence
from itertools import pairwise

from ops.cell import REPOSITORY
from tools.bench.texts.district import Answer, Row
from tools.bench.texts.shares import format_share

_CATEGORIES = REPOSITORY / "services" / "registry" / "data" / "categories.csv"
_BANDS = (0.0, 0.15, 0.3, 0.5, 0.6, 0.7, 0.8, 0.9, 1.0)


def measure(rows: Sequence[Row]) -> Iterator[str]:
    """Yield one line for each band of the guess's share, and one for what the form offers."""
    labelled = [row for row in rows if row["category"]]
    judged = [
        (guess, guess.get("code") in row["category"].split())
        for guess, row in zip(_guess_categories([row["text"] for row in labelled]), labelled, strict=True)
    ]
    for least, most in pairwise(_BANDS):
        if band := [is_right for guess, is_right in judged if least < guess.get("share", 0) <= most]:
            yield f"share {least} to {most}: right {format_share(band)}"
    offered = [is_right for guess, is_right in judged if guess["offered"]]
    is_offered = [guess["offered"] for guess, _ in judged]
    yield f"offered: {format_share(is_offered)}, rightly {format_share(offered)}"


def _guess_categories(texts: Sequence[str]) -> list[Answer]:
    """Run the client's own code, with the categories of a new district."""
    with _CATEGORIES.open(encoding="utf-8", newline="") as file:
        categories = [
            {"code": each["code"], "name_zh": each["zh"], "traits": {"resembles": each["code"]}}
            for each in csv.DictReader(file)
            if each["parent"]
        ]
    done = subprocess.run(
        ["node", REPOSITORY / "web" / "scripts" / "guesses.mjs"],
        input=json.dumps({"texts": texts, "categories": categories}).encode(),
        capture_output=True,
        check=True,
    )
    guesses: list[Answer] = json.loads(done.stdout)
    return guesses

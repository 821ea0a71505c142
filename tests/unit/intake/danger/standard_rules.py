"""The built-in danger rules in a district that has the standard categories."""

from datetime import date
from functools import cache

from contracts.vocabulary import Kind, Urgency
from services.intake.recognition.recogniser import Recogniser
from services.intake.recognition.repository import build_recogniser
from services.intake.recognition.routing import Routing
from services.intake.reference.values import Category
from services.registry.places.standard_categories import load_standard_categories

PLEA = "幼儿园里还有三十个孩子和老师，一楼全是水，没吃没喝，家长进不去"
DAY = date(2012, 1, 1)
STANDARD = [
    Category(
        code=code,
        traits=each.traits,
        kind=Kind.EVENT,
        department="CGJ",
        urgency=Urgency.URGENT,
        valid_from=DAY,
    )
    for code, each in load_standard_categories().items()
    if each.traits.purposes
]


@cache
def compile_default_rules() -> Recogniser:
    return build_recogniser(None, Routing(STANDARD, DAY))

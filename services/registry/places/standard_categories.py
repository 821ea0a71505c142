"""The categories that come with the software, which a district's own ones may resemble."""

from collections.abc import Mapping
from functools import cache

from services.registry.places.organisation.category import Category
from services.registry.places.reference_data import read_template


@cache
def load_standard_categories() -> Mapping[str, Category]:
    """Return the standard categories and their groups by code, with their traits."""
    return {each.code: each for each in read_template().categories}

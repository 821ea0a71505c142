"""Places for tests of a production cell, which begins with none."""

from chassis.data.engine import Database
from services.registry import seed
from services.registry.places import reference_data


def seed_with_places(database: Database) -> seed.SeedCounts:
    """Seed a registry as earlier releases seeded a production cell: with the places of the demo."""
    with seed.begin_seeding(database, seed.AS_REVIEWED) as uow:
        return seed.define(reference_data.read(), uow)


def a_few_places(district: str) -> str:
    """Return a file of places with one of each tier, down to the household `c02-g01-s01-d1-h101`."""
    rows, parent = ["code,tier,parent,zh,en,valid_from"], district
    for code, tier, name_zh in (
        ("c02", "community", "翠苑社区"),
        ("c02-g01", "grid", "翠苑第一网格"),
        ("c02-g01-s01", "building", "翠苑一区1号楼"),
        ("c02-g01-s01-d1", "doorway", "翠苑一区1号楼1单元"),
        ("c02-g01-s01-d1-h101", "household", "翠苑一区1号楼1单元101"),
    ):
        rows.append(f"{code},{tier},{parent},{name_zh},Cuiyuan {tier},2012-06-01")
        parent = code
    return "\n".join(rows)

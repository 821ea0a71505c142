"""Cases lie at places of any level, and every table of the figures adds up to the district."""

from collections import Counter
from datetime import UTC, datetime
from pathlib import Path
from tempfile import mkdtemp
from uuid import uuid4

import pytest
from hypothesis import HealthCheck, Phase, example, given, settings
from hypothesis import strategies as st
from msgspec.structs import replace
from qiaotou_verifier.check import verify

from contracts.dispatch.events import WorkOrderOffered
from contracts.intake.queries import GetOverview, GetWorkload, RankCommunities
from contracts.intake.table import GetTablePage
from contracts.registry.events import UNKNOWN_PLACE, Tier
from services.intake.case.queries.workload import get_workload
from services.intake.figures.queries import get_ranking
from services.intake.overview.queries import get_overview
from services.intake.table.queries import get_table_page
from tests.integration.intake.bulletin.reading import read_bulletin
from tests.integration.intake.district import (
    DISPATCHER,
    WORKER,
    a_correction,
    an_order,
    archived,
    places,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.figures.test_figures import PERIOD, found, published
from tests.support.examples import examples
from tests.unit.clients.verifier.publisher import lines_of

HOTLINE = somebody("hotline")
DAYS = PERIOD._asdict()
SCOPES = ("grid", "community", "street")
ABOVE = ("s01", "140303", UNKNOWN_PLACE)
# The row of each place in these scopes. The community c02 is governed directly, and c03 has no grid.
ROWS = {
    "c01-g01": ("c01-g01", "c01", "s01"),
    "c02-g01": ("c02-g01", "c02", "c02"),
    "c01": ("c01", "c01", "s01"),
    "c03": ("c03", "c03", "s01"),
} | {code: (code,) * 3 for code in ABOVE}
PLACES = st.sampled_from(sorted(ROWS))


@pytest.fixture
def town(intake):
    """Give a district with a street, and one archived case in c01-g01."""
    community = dict(places())["place:c01"]
    defined = (
        replace(community, code="s01", tier=Tier.STREET),
        replace(community, parent="s01"),
        replace(community, code="c03", parent="s01"),
    )
    intake.tell("registry", *((f"place:{each.code}", each) for each in defined))
    archived(intake)
    return intake


def add_up(figures):
    total = Counter()
    for (_, name), (above, below) in figures.items():
        total.update({(name, "above"): above, (name, "below"): below})
    return total


def count_listed(intake, **filters):
    return get_table_page(intake.database, DISPATCHER, GetTablePage(**filters)).total


def test_the_rows_of_every_table_add_up_to_the_district_and_open_their_cases(town, tmp_path):
    at = Counter(["c01-g01"])

    # The cases of all examples stay in one database, so none can be shrunk.
    @settings(
        max_examples=examples(2),
        deadline=None,
        derandomize=True,
        phases=(Phase.explicit, Phase.generate),
        suppress_health_check=list(HealthCheck),
    )
    @given(st.lists(st.tuples(PLACES, PLACES, st.sampled_from(("0202", "0301")), st.booleans()), max_size=5))
    @example([(code, code, category, True) for code in ROWS for category in ("0202", "0301")])
    @example([(UNKNOWN_PLACE, "s01", "0202", False), ("s01", "c01-g01", "0301", True)])
    def check(cases):
        for first, last, category, is_late in cases:
            case = reported(town, HOTLINE, grid=first, category=category)
            if is_late:
                town.tell("dispatch", an_order(WorkOrderOffered, case, uuid4(), due_at=datetime.now(UTC)))
            if last != first:
                found(town)
                receipt(town.ask((a_correction(case, grid=last), DISPATCHER))[0])
            at[last] += 1
        for level, scope in enumerate(SCOPES):
            figures = found(town, scope)
            assert add_up(figures) == add_up(found(town))
            rows = Counter(ROWS[code][level] for code in at.elements())
            assert rows == Counter(
                {group: n for (group, name), (_, n) in figures.items() if name == "reporting"}
            )
            assert rows == {
                each: count_listed(town, figure="reported", scope=scope, group=each, **DAYS) for each in rows
            }
        assert_screens_add_up(town, at.total())
        report = verify(published(town, Path(mkdtemp(dir=tmp_path))))
        assert report.findings == []
        recomputed = {
            (code, name): ratio for code, each in report.communities.items() for name, ratio in each.items()
        }
        assert recomputed == found(town, "community")

    check()


def assert_screens_add_up(intake, total):
    assert sum(each.reported for each in read_bulletin(intake, **DAYS).communities) == total
    work = get_workload(intake.database, DISPATCHER, GetWorkload(**DAYS)).communities
    assert sum(each.reported for each in work) == total
    for each in work:
        assert count_listed(intake, work="reported", community=each.group, **DAYS) == each.reported
    overview = get_overview(intake.database, DISPATCHER, GetOverview())
    for tier, groups in (("community", overview.communities), ("grid", overview.grids)):
        assert sum(each.open for each in groups) == total - 1
        for each in groups:
            assert count_listed(intake, open=True, **{tier: each.group}) == each.open


def test_what_lies_above_a_community_has_no_rank_and_no_working_days(town, tmp_path):
    before = found(town)["*", "intensity"][1]
    for code in ("c01", *ABOVE):
        receipt(town.ask((a_correction(reported(town, WORKER), grid=code), DISPATCHER))[0])
    assert found(town)["*", "intensity"] == (4, before)
    assert found(town, "grid")["c01", "intensity"] == (1, 0)
    assert [found(town, "community")[code, "intensity"] for code in ABOVE] == [(1, 0)] * 3
    ranking = get_ranking(town.database, RankCommunities(minimum_volume=1, **DAYS))
    ranks = lines_of(published(town, tmp_path) / "rankings.jsonl")
    assert (
        {each.community for each in ranking.communities}
        == {each["community"] for each in ranks}
        == {"c01", "c02"}
    )


def test_a_publication_has_a_public_case_at_any_level_and_a_private_one_nowhere(town, tmp_path):
    for code in ROWS:
        reported(town, HOTLINE, grid=code)
        reported(town, HOTLINE, grid=code, category=None)
    reported(town, confidential=True)
    folder = published(town, tmp_path)
    first = [each["facts"]["place"] for each in lines_of(folder / "events.jsonl") if each["position"] == 1]
    assert first == ["c01-g01", *(each for code in ROWS for each in (code, None)), None]
    assert verify(folder).findings == []
    counted = Counter()
    for each in lines_of(folder / "figures.jsonl"):
        counted[each["scope"]] += each["denominator"] if each["figure"] == "reporting" else 0
    assert counted["street"] == counted["community"] == counted["district"] == len(first)

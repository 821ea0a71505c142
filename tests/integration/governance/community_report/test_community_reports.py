"""Which posted reports are listed."""

from datetime import timedelta

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from contracts.governance.queries import ListCommunityReports
from services.governance.community_report.queries import list_community_reports
from services.governance.community_report.repository import Reports
from tests.contract.samples.community_reports import REPORT
from tests.unit.governance.builders import an_id


def test_a_community_lists_all_its_reports_and_the_district_those_on_display(database: Database) -> None:
    posted = {"old": ("c01", 40), "new": ("c01", 2), "other": ("c02", 1)}
    with database.writing(Context.for_system()) as uow:
        for name, (community, days_ago) in posted.items():
            at = uow.now - timedelta(days=days_ago)
            times = {"posted_at": at, "posted_until": at + timedelta(days=30)}
            uow.store(Reports).put(
                an_id(name),
                replace(REPORT, report_id=an_id(name), community=community, covers=(community,), **times),
            )
    for community, names in (("c01", ["new", "old"]), (None, ["other", "new"])):
        found = list_community_reports(database, ListCommunityReports(community=community)).items
        assert [each.report_id for each in found] == [an_id(name) for name in names]

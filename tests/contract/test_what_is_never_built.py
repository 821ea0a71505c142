"""Nobody is ranked, scored, tracked or timed, and nothing is sold (国办函〔2026〕12号)."""

import re

from gateway.openapi import describe_all_routes

BANNED = re.compile(
    r"(?<![a-z])(rank|ranking|leaderboard|score|stars?|points?|track|tracks|mileage|latitude|check[-_]?in"
    r"|online|last_seen|quota|misses|price|fee|payment)(?![a-z])"
)
ALLOWED = {
    "communities and departments are ranked": {
        "/api/v1/figures/ranking",
        "RankedCommunity.rank",
        "AssessedUnit.rank",
        "AssessedUnit.score",
    },
    "a reporter rates a case": {
        "CaseView.score",
        "TicketCase.score",
        "ExportedCase.score",
        "OwnReport.score",
        "RecordSatisfied.score",
        "AnswerOutcome.score",
        "MergedOutcome.score",
        "IncidentCase.score",
        "CorrectRating.score",
        "FollowUpCase.score",
    },
    "ballots are cast online": {
        "Subtotal.online",
        "VoteView.min_online_ballots",
        *(f"{each}.online_until" for each in ("GiveNotice", "CorrectNotice", "VoteView")),
    },
    "where a case is": {
        f"{each}.point"
        for each in ("CaseView", "CorrectPlace", "MediaPosition", "OwnReport", "ReportCase", "SettleOnSpot")
    },
    "where the case of an order is": {"OrderView.point", "DepartmentOrder.point"},
    "where the cases of a recurring problem are": {"ProblemCase.point"},
    "where somebody is about to report": {"ListNearbyCases.latitude_deg"},
    "where a dispute is": {"RecordDispute.point"},
    "where a check was made": {"PassCheck.point", "FailCheck.point"},
    "where a place is": {
        "DefinePlace.point",
        "Facility.point",
        "FacilityGiven.point",
        "MeridianChoice.latitude_deg",
        "PlaceView.latitude_deg",
        "Point.latitude_deg",
        "Position.latitude_deg",
    },
}


def names(document):
    yield from document["paths"]
    for name, schema in document["components"]["schemas"].items():
        yield from (f"{name}.{field}" for field in schema.get("properties", ()))


def test_the_api_has_no_rankings_points_tracks_online_times_or_prices():
    # A point of an agenda is none of these.
    found = {each for each in names(describe_all_routes()) if BANNED.search(each.replace("point_id", ""))}
    assert found == set().union(*ALLOWED.values())

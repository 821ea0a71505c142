"""Exports of cases to files."""

from chassis.features import AfterChanges, Every, Feature, NoOpenMatters, kept
from services.intake.export import handlers, queries, repository, runner

EXPORTS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(
        AfterChanges("write_exports", runner.EXPORTS.run_queued, seconds=1.0),
        Every("drop_expired_exports", repository.delete_expired, seconds=60.0),
    ),
    tables=(kept("case_export", "case_export_chunk", why="an export is deleted after a day"),),
    matters=NoOpenMatters("An export is a file that is deleted after a day."),
)

"""Files of reference data, loaded in the background."""

from chassis.features import AfterChanges, Every, Feature, NoOpenMatters, kept
from services.registry.reference_jobs import handlers, repository, runner

REFERENCE_JOBS = Feature(
    commands=handlers.COMMANDS,
    queries=handlers.QUERIES,
    timers=(
        AfterChanges("load_reference_files", runner.REFERENCE_JOBS.run_queued, seconds=1.0, eager=True),
        Every("forget_old_reference_files", repository.delete_expired, seconds=3600.0),
    ),
    tables=(kept("reference_job"),),
    matters=NoOpenMatters("A job loads places or departments, and only records who handed in the file."),
)

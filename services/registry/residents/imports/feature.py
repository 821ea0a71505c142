"""Imports of residents and owners from files."""

from chassis.features import AfterChanges, Every, Feature, erased, impersonal
from services.registry.residents.imports import background, handlers, job_repository, runner, sample

IMPORTS = Feature(
    commands=(*handlers.COMMANDS, *background.COMMANDS),
    queries=(*handlers.QUERIES, *sample.QUERIES, *background.QUERIES),
    timers=(
        AfterChanges("import_files", runner.IMPORTS.run_queued, seconds=1.0, eager=True),
        Every("forget_old_imports", job_repository.delete_expired, seconds=60.0),
    ),
    tables=(erased("import_job"), impersonal("column_mapping", "import_progress")),
)

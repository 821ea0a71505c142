"""The signed log of archived cases."""

from chassis.crypto.signing import load_signing_key
from chassis.data.engine import Database
from chassis.features import AfterChanges, Feature, impersonal
from services.intake.archive import actors, queries
from services.intake.archive.keeping import append_all_seals


def _append_seals(database: Database) -> None:
    """Append new seals to the archive log and sign its head."""
    append_all_seals(database, load_signing_key())


ARCHIVE = Feature(
    queries=(*actors.QUERIES, *queries.QUERIES),
    timers=(AfterChanges("append_seals", _append_seals, seconds=5.0),),
    tables=(impersonal("archive_head"),),
    startup_checks=(load_signing_key,),
)

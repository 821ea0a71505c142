"""Figures about cases."""

from chassis.data.engine import Database
from chassis.features import NO_DEADLINE, AfterChanges, Every, Feature, NoOpenMatters, impersonal, kept
from services.intake import metrics
from services.intake.figures import merged_misses, procedures, queries, rows
from services.intake.figures.held import OldestTransaction
from services.intake.figures.moved_buildings import MovedBuildings
from services.intake.figures.projection import project_all

OLDEST_TRANSACTION = OldestTransaction()


def _show_held_figures(database: Database) -> None:
    """Refresh the gauge of how long an open transaction has delayed the figures."""
    metrics.HELD.set(OLDEST_TRANSACTION.measure_delay_s(database))


FIGURES = Feature(
    queries=(*queries.QUERIES, *procedures.QUERIES, *rows.QUERIES),
    timers=(
        AfterChanges("carry_missed_limits", merged_misses.carry_over_misses, seconds=10.0),
        AfterChanges("project_figures", project_all, seconds=1.0, max_interval_s=5.0),
        Every(
            "count_moved_buildings",
            MovedBuildings().follow,
            seconds=5.0,
            exclusive=True,
            wakes_at=NO_DEADLINE,
        ),
        Every("show_held_figures", _show_held_figures, seconds=15.0, first_only=True, wakes_at=NO_DEADLINE),
    ),
    tables=(impersonal("figure_case", "figure_cursor", "figure_month", "figure_sum"), kept("merged_rating")),
    matters=NoOpenMatters("A rating has been given, and counts whatever becomes of its household."),
)

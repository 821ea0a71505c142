"""What concerns the whole of intake: the counts of the desks and the nightly clean-up."""

from chassis.features import Every, Feature
from services import retention
from services.intake import desk_counts

GENERAL = Feature(
    queries=desk_counts.QUERIES,
    timers=(Every("delete_old", retention.delete_nightly, seconds=600.0, exclusive=True),),
)

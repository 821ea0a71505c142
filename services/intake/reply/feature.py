"""Ready replies of staff."""

from chassis.features import NAMES_STAFF, Feature, NoOpenMatters, kept
from services.intake.reply import replies

REPLIES = Feature(
    commands=replies.COMMANDS,
    queries=replies.QUERIES,
    tables=(kept("ready_reply", why=NAMES_STAFF),),
    matters=NoOpenMatters("Ready replies are settings."),
)

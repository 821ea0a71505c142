"""What every service has: the tables of the chassis, parked messages and the traces of messages."""

from chassis.features import NAMES_STAFF, Feature, NoOpenMatters, impersonal, kept
from services import parked, traces

CHASSIS = Feature(
    commands=parked.COMMANDS,
    queries=(*parked.QUERIES, *traces.QUERIES),
    tables=(
        kept(
            "command_log",
            "inbox_parked",
            "inbox_waiting",
            "outbox",
            why="messages and receipts refer to people by their ids",
        ),
        kept("message_settled", why=NAMES_STAFF),
        impersonal("cell_clock", "inbox", "inbox_attempt", "inbox_cursor", "source_epoch"),
    ),
    matters=NoOpenMatters(
        "Receipts and messages record what has happened, and their handlers read today's data."
    ),
)

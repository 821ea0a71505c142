"""The tables of work orders. Times are in UTC."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP, UUID

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

work_order = sa.Table(
    "work_order",
    metadata,
    sa.Column("id", UUID, primary_key=True),
    sa.Column("case_id", UUID, nullable=False),
    sa.Column("number", sa.Text, nullable=False),
    sa.Column("cycle", sa.Integer, nullable=False),
    sa.Column("redirect", sa.Integer, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("lead", sa.Text, nullable=False),
    # Stored with the order, so that locking its row is enough to read them consistently.
    sa.Column("parties", JSONB, nullable=False),
    sa.Column("category", sa.Text, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("urgency", sa.Text, nullable=False),
    sa.Column("limit", sa.Text, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    sa.Column("designated", sa.Boolean, nullable=False),
    sa.Column("sandbox", sa.Boolean, nullable=False),
    sa.Column("offered_at", _TIME, nullable=False),
    sa.Column("again", sa.Integer, nullable=False),
    sa.Column("again_at", _TIME),
    sa.Column("signed_at", _TIME),
    sa.Column("completed_at", _TIME),
    sa.Column("ended_at", _TIME),
    sa.Column("followed", sa.Boolean, nullable=False),
    sa.Column("result_id", UUID),
    sa.Column("request", JSONB),
    sa.Column("extension_asked", sa.Boolean, nullable=False),
    sa.Column("review_on", sa.Date),
    sa.Column("review_at", _TIME),
    sa.Column("plan", JSONB),
    sa.Column("denied_text", sa.Text),
    sa.Column("ending", JSONB),
    sa.Column("waits", sa.Text),
    sa.Column("emitted", sa.BigInteger, nullable=False),
    sa.Column("version", sa.BigInteger, nullable=False),
    sa.Column("restriction", JSONB, nullable=False),
    sa.Column("procedure", sa.Text, nullable=False),
    sa.Column("danger", sa.Boolean, nullable=False),
    sa.Column("possible", sa.Boolean, nullable=False),
    sa.Column("place_unconfirmed", sa.Boolean, nullable=False),
    sa.Column("city_due_at", _TIME),
    sa.Column("written", sa.Boolean, nullable=False, server_default="false"),
    sa.Index("work_order_of_case", "case_id", "cycle"),
    sa.Index("work_order_newest", "offered_at", "id"),
    # These do not depend on the state, so that signing in time changes no index.
    sa.Index("work_order_open", "offered_at", "id", postgresql_where=sa.text("ended_at IS NULL")),
    sa.Index(
        "work_order_waiting", "waits", "offered_at", "id", postgresql_where=sa.text("waits IS NOT NULL")
    ),
)

# The departments of each order, whether they still have something to do, and until when while the clock is
# running. Used for the departments' lists and for overdue orders.
work_order_part = sa.Table(
    "work_order_part",
    metadata,
    sa.Column("order_id", UUID, sa.ForeignKey("work_order.id"), primary_key=True),
    sa.Column("department", sa.Text, primary_key=True),
    sa.Column("part", sa.Text, nullable=False),
    sa.Column("offered_at", _TIME, nullable=False),
    sa.Column("open", sa.Boolean, nullable=False),
    sa.Column("runs_to", _TIME),
    sa.Column("passed_to", sa.Text),
    sa.Index("work_order_part_passed", "passed_to", postgresql_where=sa.text("passed_to IS NOT NULL")),
    sa.Index("work_order_part_newest", "department", "offered_at", "order_id"),
    sa.Index(
        "work_order_part_open", "department", "offered_at", "order_id", postgresql_where=sa.text("open")
    ),
    sa.Index("work_order_part_running", "runs_to", postgresql_where=sa.text("runs_to IS NOT NULL")),
)

work_order_result = sa.Table(
    "work_order_result",
    metadata,
    sa.Column("id", UUID, primary_key=True),
    sa.Column("order_id", UUID, sa.ForeignKey("work_order.id"), nullable=False),
    sa.Column("department", sa.Text, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("contact", JSONB, nullable=False),
    sa.Column("evidence", JSONB, nullable=False),
    sa.Column("sha256", sa.Text, nullable=False),
    sa.Column("handed_in_at", _TIME, nullable=False),
    sa.Column("handed_in_by", UUID),
    sa.Index("work_order_result_of_order", "order_id"),
)

work_order_statement = sa.Table(
    "work_order_statement",
    metadata,
    sa.Column("id", UUID, primary_key=True),
    sa.Column("order_id", UUID, sa.ForeignKey("work_order.id"), nullable=False),
    sa.Column("department", sa.Text, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("legal_basis", sa.Text, nullable=False),
    sa.Column("sha256", sa.Text, nullable=False),
    sa.Column("handed_in_at", _TIME, nullable=False),
    sa.Column("handed_in_by", UUID),
)

work_order_case = sa.Table(
    "work_order_case",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("reporter_id", UUID),
    sa.Column("number", sa.Text, nullable=False),
    sa.Column("category", sa.Text, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    sa.Column("limit", sa.Text, nullable=False),
    sa.Column("cycle", sa.Integer, nullable=False),
    sa.Column("order_id", UUID, nullable=False),
    sa.Column("redirects", sa.Integer, nullable=False),
    sa.Column("lead", sa.Text, nullable=False),
    sa.Column("co_handlers", JSONB, nullable=False),
    sa.Column("reason", sa.Text, nullable=False),
    sa.Column("due_on", sa.Date),
    sa.Column("designated", sa.Boolean, nullable=False),
    sa.Column("returned_by", JSONB, nullable=False),
    sa.Column("merged", sa.Boolean, nullable=False),
    sa.Column("former_leads", JSONB, nullable=False),
    sa.Column("meaning", sa.Integer, nullable=False, server_default="1"),
    sa.Column("is_complaint", sa.Boolean, nullable=False),
)

# The number of events that all orders of a case have had; it gives the next one its sequence.
work_order_told = sa.Table(
    "work_order_told",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("emitted", sa.BigInteger, nullable=False),
)

# A step that a department has taken without an account.
BY_SOFTWARE = sa.text("step IN ('sign', 'complete_part') AND NOT detail ? 'account'")
work_order_timeline = sa.Table(
    "work_order_timeline",
    metadata,
    # In order for each work order, whose row is locked at the time. Do not use it as a cursor.
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), primary_key=True),
    sa.Column("order_id", UUID, sa.ForeignKey("work_order.id"), nullable=False),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("step", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("by", sa.Text, nullable=False),
    sa.Column("late", sa.Boolean, nullable=False),
    sa.Column("detail", JSONB, nullable=False),
    sa.Index("work_order_timeline_of_order", "order_id", "position"),
    sa.Index("work_order_timeline_by_software", "by", postgresql_where=BY_SOFTWARE),
)

# Refused messages of departments, so that a repeated message gets the same answer.
refused_reply = sa.Table(
    "refused_reply",
    metadata,
    sa.Column("command_id", UUID, primary_key=True),
    sa.Column("code", sa.Text, nullable=False),
    sa.Column("refused_at", _TIME, nullable=False),
)

supervision = sa.Table(
    "supervision",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("due_on", sa.Date, nullable=False),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("supervisor", UUID, nullable=False),
    sa.Column("instructed_by", sa.Text, nullable=False, server_default=""),
    sa.Column("reminded", sa.Text),
    sa.Column("order_id", UUID),
    sa.Column("label", JSONB),
    sa.Column("entries", JSONB, nullable=False, server_default="[]"),
    sa.Column("ended_at", _TIME),
)

work_order_note = sa.Table(
    "work_order_note",
    metadata,
    sa.Column("note_id", UUID, primary_key=True),
    sa.Column("case_id", UUID, nullable=False),
    sa.Column("unit", sa.Text, nullable=False),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("author", UUID),
    sa.Column("text", sa.Text, nullable=False),
    sa.Index("work_order_note_of_case", "case_id"),
)

staff_unit = sa.Table(
    "staff_unit",
    metadata,
    sa.Column("account_id", UUID, primary_key=True),
    sa.Column("unit", sa.Text),
)

unit_approvers = sa.Table(
    "unit_approvers",
    metadata,
    sa.Column("unit", sa.Text, primary_key=True),
    sa.Column("accounts", JSONB, nullable=False),
    sa.Column("set_at", _TIME, nullable=False),
    sa.Column("set_by", UUID),
)

duty_phone = sa.Table(
    "duty_phone",
    metadata,
    sa.Column("unit", sa.Text, primary_key=True),
    sa.Column("phone", sa.Text, nullable=False),
    sa.Column("set_at", _TIME, nullable=False),
    sa.Column("set_by", UUID),
)

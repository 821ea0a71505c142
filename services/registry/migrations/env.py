"""The entry point for Alembic."""

from chassis.data.migrate import run

run()

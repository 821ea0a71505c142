"""Upgrading a cell to new code or to a new version of PostgreSQL."""

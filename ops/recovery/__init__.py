"""Backup and restore of a cell at one point in time; see docs/operator/backup.md and ADR 0023."""

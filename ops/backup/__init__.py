"""Backups with restic, to the cell's own disk or to another machine."""

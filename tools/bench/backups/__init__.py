"""The benchmark of off-site backups."""

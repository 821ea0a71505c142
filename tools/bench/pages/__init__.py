"""Thousands of open pages behind nginx, while reports are timed."""

"""Thousands of reports join one incident."""

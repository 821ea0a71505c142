"""Spreadsheets of other systems: the tickets of the city's 12345 platform, and a previous system's cases."""

"""Persons and their households, and a record of who was shown their full data and why."""

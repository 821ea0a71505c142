"""Runs the checks and the tests."""

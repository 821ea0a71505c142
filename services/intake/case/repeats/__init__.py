"""Detects reports and photos that have been sent before."""

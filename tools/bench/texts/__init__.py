"""Benchmarks of how well texts are understood."""

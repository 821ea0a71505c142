"""Reorganisations: dated decisions by which communities and grids begin, end and change."""

"""Reorganisations 区划调整: dated decisions that create, end and change communities and grids."""

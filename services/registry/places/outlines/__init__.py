"""The outlines of communities and grids, for maps."""

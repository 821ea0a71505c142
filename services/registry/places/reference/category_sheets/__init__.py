"""Imports a district's own sheet of categories as it is."""

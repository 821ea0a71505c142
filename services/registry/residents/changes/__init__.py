"""Notices deaths and moves, and passes them on to the features and services that name the person."""

"""Erases text and files from cases when a person is deleted, a file is removed, or two staff agree."""

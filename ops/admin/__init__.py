"""Administering a running cell: accounts, people, reference data, departments and diagnosis."""

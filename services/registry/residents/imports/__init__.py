"""Importing files of persons and property units: all rows, or none if any row is faulty."""

"""Reads uploaded tables: workbooks, and the text files that spreadsheets save."""

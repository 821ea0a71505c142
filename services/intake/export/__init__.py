"""Exports 导出 of case lists as CSV files, written by a timer and downloaded in chunks."""

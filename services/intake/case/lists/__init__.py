"""Lists of cases: their filters, their SQL and their counts."""

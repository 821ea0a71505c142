"""Case lists: filters, SQL and counts."""

"""Lists and counts of residents."""

"""The load of a fault run: people and departments who take cases from report to archive."""

"""The district overview 总览: current case counts by step and group, overdue cases, and trends."""

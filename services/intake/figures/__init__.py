"""Performance figures 指标, computed incrementally from the timelines of cases."""

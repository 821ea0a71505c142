"""The plans of the demo: which cases are reported, and what happens to each. Pure."""

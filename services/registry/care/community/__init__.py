"""A community's directory of what is near, and its figures."""

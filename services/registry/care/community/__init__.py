"""A community's directory of nearby facilities, premises and providers, and its figures."""

"""Danger to life: rules and a model that recognise an emergency in the text of a report."""

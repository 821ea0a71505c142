"""The district's own edits to its reference data, each with an effective date."""

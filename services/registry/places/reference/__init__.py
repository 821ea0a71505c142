"""The district's own changes of its reference data, each in force from a day on."""

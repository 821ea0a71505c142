"""Consultations 楼院议事: a question to the households of some places, which decides nothing."""

"""Residents' hearings 居民听证会, at which opinions are heard and answered, but nothing is decided."""

"""Assemblies 居民会议, 居民代表会议: agenda, quorum, shows of hands and resolutions."""

"""The governance service 议事: topics, hearings, assemblies, votes, the joint conference and funds."""

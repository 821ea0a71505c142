"""Routes of governance: topics, hearings, assemblies, votes, tasks and funds."""

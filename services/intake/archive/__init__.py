"""The archive log: a signed Merkle tree whose leaves are the seals of archived cases."""

"""The grid worker's round 进格入户: commitments to households, and the diary 民情日志."""

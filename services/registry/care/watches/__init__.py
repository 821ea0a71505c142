"""Neighbour watches 邻里守望, a kind of commitment."""

"""Moves money, tasks and open decisions to their new communities after a reorganisation."""

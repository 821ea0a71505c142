"""What a death, a move or a deletion means for the open decisions that name the person."""

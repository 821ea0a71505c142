"""Starting a cell, supervising its processes and showing their state."""

"""What becomes of an order when its case is corrected, withdrawn or restored."""

"""Loading and saving cases."""

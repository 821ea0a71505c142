"""Public matters 身边事: what anybody may see of the cases in a neighbourhood, and do about them."""

"""Public matters 身边事: the cases in a neighbourhood that anybody may see, and the actions on them."""

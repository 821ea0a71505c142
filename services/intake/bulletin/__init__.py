"""The facts of a period for the bulletin 通报, with the assessment 考核 of units and frozen months."""

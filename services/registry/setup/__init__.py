"""The checklist with which a district goes live 开通."""

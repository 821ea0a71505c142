"""Signing in with one-time codes and with WeChat."""

from chassis.features import Every, Feature, erased
from services.registry.accounts.codes import queries, wechat, window
from services.registry.hooks import DELETE_ROWS

CODES = Feature(
    queries=(*queries.QUERIES, *window.QUERIES, *wechat.QUERIES),
    timers=(Every("forget_old_codes", queries.forget_old_codes, seconds=60.0),),
    tables=(erased("login_code"),),
    hooks=(DELETE_ROWS.attach("DELETE FROM login_code WHERE person_id = ANY(:ids)"),),
)

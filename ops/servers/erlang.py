"""The Erlang VM options of the private RabbitMQ node, and the Erlang code that it is given."""

import os

_FEW_CORES = 2
_ON_LOOPBACK = "-kernel inet_dist_use_interface {127,0,0,1}"
# Erlang allocates its table of processes at the start, and RabbitMQ asks for a million.
_TABLES = "+P 131072"
# A single node has no other one whose failure it would have to notice within a tenth of a second. Its
# queues only tick to count their messages, which they do as often as Prometheus asks.
_ALONE = "-aten heartbeat_interval 2000 -rabbit quorum_tick_interval 15000 collect_statistics_interval 15000"
# Erlang's threads would spin while they are idle.
_NO_SPINNING = "+sbwt none +sbwtdcpu none +sbwtdio none"
# On a small machine the services need a core too, and one scheduler does the work of two with less CPU.
_ONE_SCHEDULER = "+S 1:1 +SDcpu 1:1 +SDio 4"

# The node loads every module of these applications at its start, one by one. Loading 25 at a time saves a
# quarter of the start's CPU; more at a time cost memory. Programs that the node runs must not do it again.
PRELOAD = """
os:unsetenv("ERL_AFLAGS"),
Modules = [
    list_to_atom(filename:rootname(File))
    || App <- [
        kernel, stdlib, sasl, os_mon, inets, compiler, public_key, crypto, ssl, asn1, syntax_tools, xmerl,
        mnesia, ranch, rabbit_common, rabbit, ra, osiris, cowboy, cowlib, prometheus
    ],
    Folder <- [code:lib_dir(App)], is_list(Folder),
    File <- filelib:wildcard("*.beam", filename:join(Folder, "ebin"))
],
[
    {code:ensure_modules_loaded(lists:sublist(Modules, First, 25)), garbage_collect()}
    || First <- lists:seq(1, length(Modules), 25)
].
"""

# What `rabbitmqctl set_topic_permissions` calls. That command takes a second for each of a hundred rows.
SET_TOPIC_PERMISSIONS = """
{ok, Json} = file:read_file("topic-permissions.json"),
[
    ok = rabbit_auth_backend_internal:set_topic_permissions(User, Vhost, Exchange, Write, Read, <<"qiaotou">>)
    || #{
        <<"user">> := User, <<"vhost">> := Vhost, <<"exchange">> := Exchange,
        <<"write">> := Write, <<"read">> := Read
    } <- rabbit_json:decode(Json)
].
"""


def build_options(*, alone: bool = True) -> str:
    """Return the options for this machine, for a node that is `alone` or in a cluster."""
    few = _ONE_SCHEDULER if (os.cpu_count() or 1) <= _FEW_CORES else ""
    return f"{_ON_LOOPBACK} {_ALONE if alone else ''} {_TABLES} {_NO_SPINNING} {few}"

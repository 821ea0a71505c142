"""The nameko entrypoints and dependencies from which `build_service` makes a service.

The linter bans nameko's own `@event_handler`, `@consume`, `@rpc` and `RpcProxy`; docs/adr explains why.
"""

import os
import warnings

# A hook also loads the service in programs such as `./qiaotou`, whose users should not see this warning.
warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
# Like a service (see `chassis.run`), they do not need eventlet's resolver, which warns of DSA when loaded.
os.environ["EVENTLET_NO_GREENDNS"] = "yes"

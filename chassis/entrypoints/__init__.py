"""The nameko entrypoints and dependencies from which `build_service` makes a service.

The linter bans nameko's own `@event_handler`, `@consume`, `@rpc` and `RpcProxy`; docs/adr explains why.
"""

import os
import warnings

# A hook also loads the service in programs such as `./qiaotou`, whose users should not see this warning.
warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
# They need eventlet's resolver no more than a service does (see `chassis.run`), and loading it warns of DSA.
os.environ["EVENTLET_NO_GREENDNS"] = "yes"

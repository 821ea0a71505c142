import { shallowRef } from 'vue'

/** The browser reports no network. A local server is still reachable, so warn but do not block. */
export const isOffline = shallowRef(!navigator.onLine)

for (const change of ['online', 'offline']) addEventListener(change, () => (isOffline.value = !navigator.onLine))

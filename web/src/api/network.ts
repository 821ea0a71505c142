import { shallowRef } from 'vue'

/** The device knows that it has no network. A system on the same machine is reached even so: warn, but let people try. */
export const isOffline = shallowRef(!navigator.onLine)

for (const change of ['online', 'offline']) addEventListener(change, () => (isOffline.value = !navigator.onLine))

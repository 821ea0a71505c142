import { onScopeDispose, watch } from 'vue'
import { sleep } from '../../lib/async'

const MIN_PAUSE_MS = 2000
/** Pause for this many times the duration of a load, so that a screen uses at most a tenth of a server's worker. */
const PAUSE_PER_LOAD = 10

/** Reload at once when `revision` changes. Changes during the load or the pause after it cause one more. */
export function reloadOnChange(revision: () => unknown, reload: () => Promise<unknown>, pauseMs = MIN_PAUSE_MS): void {
  let isBusy = false
  let isOutdated = false
  let isDisposed = false
  async function catchUp(): Promise<void> {
    isOutdated = true
    if (isBusy) return
    isBusy = true
    while (isOutdated && !isDisposed) {
      isOutdated = false
      const began = Date.now()
      await reload()
      await sleep(Math.max(pauseMs, PAUSE_PER_LOAD * (Date.now() - began)))
    }
    isBusy = false
  }
  watch(revision, catchUp)
  onScopeDispose(() => (isDisposed = true))
}

// Detects that the server has been upgraded, since this page may not work with its new API.
import { markOutdated } from '../router/router'

const INTERVAL_MS = 60_000

/** Check whether this script is still on the server. The assets' folder has another name in each build. */
export async function checkBuild(): Promise<void> {
  if (document.hidden) return
  // The query takes the request past the service worker's cache; a 404 makes the worker fetch the new page.
  const answer = await fetch(`${import.meta.url}?check`, { cache: 'no-store' }).catch(() => undefined)
  if (answer?.status === 404) markOutdated()
}

export function watchBuild(): void {
  setInterval(checkBuild, INTERVAL_MS)
  document.addEventListener('visibilitychange', checkBuild)
}

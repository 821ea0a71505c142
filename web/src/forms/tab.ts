/** A tab that has crashed never gives its number back. */
const HELD_MS = 12 * 3_600_000
let own: number | undefined

const isHeld = (tab: number): boolean => Date.now() - Number(localStorage.getItem(`tab ${tab}`)) < HELD_MS
const hold = (): void => localStorage.setItem(`tab ${own}`, String(Date.now()))

/** Return this tab's earlier number, or the next free one: a duplicated tab inherits a number that is in use. */
function choose(): number {
  let tab = Number(sessionStorage.tab ?? 0)
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  // eslint-disable-next-line compat/compat -- read only where it exists
  const isSameTab = load?.type === 'reload' || ('wasDiscarded' in document && document.wasDiscarded)
  if (sessionStorage.tab && isSameTab) return tab
  while (isHeld(tab)) tab++
  return tab
}

/** Return a draft's title that no other open tab uses. A later tab takes over the draft of one that was closed. */
export function inThisTab(title: string): string {
  if (own === undefined) {
    own = choose()
    sessionStorage.tab = String(own)
    addEventListener('pagehide', () => localStorage.removeItem(`tab ${own}`))
    addEventListener('pageshow', hold)
  }
  hold()
  return own ? `${title}tab ${own}` : title
}

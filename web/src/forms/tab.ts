import { HOUR_MS } from '../time/clock'

/** Tab numbers are leased, because a crashed tab never releases its own. */
const LEASE_MS = 12 * HOUR_MS
let ownNumber: number | undefined

const isLeased = (tab: number): boolean => Date.now() - Number(localStorage.getItem(`tab ${tab}`)) < LEASE_MS
const renewLease = (): void => localStorage.setItem(`tab ${ownNumber}`, String(Date.now()))

/** Return this tab's earlier number, or the next free one: a duplicated tab inherits a number that is in use. */
function chooseTabNumber(): number {
  let tab = Number(sessionStorage.tab ?? 0)
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  // eslint-disable-next-line compat/compat -- read only where it exists
  const isSameTab = load?.type === 'reload' || ('wasDiscarded' in document && document.wasDiscarded)
  if (sessionStorage.tab && isSameTab) return tab
  while (isLeased(tab)) tab++
  return tab
}

/** Return a draft's title that no other open tab uses. A later tab takes over the draft of one that was closed. */
export function inThisTab(title: string): string {
  if (ownNumber === undefined) {
    ownNumber = chooseTabNumber()
    sessionStorage.tab = String(ownNumber)
    addEventListener('pagehide', () => localStorage.removeItem(`tab ${ownNumber}`))
    addEventListener('pageshow', renewLease)
  }
  renewLease()
  return ownNumber ? `${title}tab ${ownNumber}` : title
}

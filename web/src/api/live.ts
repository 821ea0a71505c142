import { signedOut } from './call'
import { findOutdated, type Change } from './changes'
import { openQueries, refreshTogether } from './query'
import { href, url } from './routes'

/** Events for one case arrive in bursts, and need only one refresh. */
const DEBOUNCE_MS = 400
/** The interval between refreshes while events keep arriving. */
const THROTTLE_MS = 1000
/** The first polling interval of a page without an event stream. Later intervals are longer. */
const POLL_MS = 30_000
/** The longest intervals, as multiples of the first. Thousands of phones may be without a stream. */
const DESK_BACKOFF = 2
const PHONE_BACKOFF = 16
/** The cockpit's figures are pushed, so its other data can refresh rarely. */
const COCKPIT_REFRESH_MS = 60_000

/** Many residents watch the same vote. A random delay spreads their requests. */
const JITTER_MS = 3000

let eventSource: EventSource | null = null
/** The changes that the page may not show yet, with the times at which they arrived. */
const changes = new Map<Change, number>()
let debounceTimer: ReturnType<typeof setTimeout> | undefined
let throttleTimer: ReturnType<typeof setTimeout> | undefined
let pollTimer: ReturnType<typeof setTimeout> | undefined
/** The interval until the next poll, as a multiple of the first. */
let backoff = 1
/** Not set until live updates have been started. */
let notifyReconnected: (() => void) | undefined
let overviewListener: ((event: MessageEvent<string>) => void) | null = null

/** Schedule a reload of the queries that a change affects. It is debounced, but runs within the throttle's interval. */
function scheduleRefresh(change: Change = {}): void {
  changes.set(change, Date.now())
  clearTimeout(debounceTimer)
  debounceTimer = setTimeout(() => refresh(Infinity), overviewListener ? COCKPIT_REFRESH_MS : DEBOUNCE_MS)
  // The responses may not reflect a very recent event, so that one is kept for the next refresh.
  throttleTimer ??= setTimeout(
    () => refresh(Date.now() - DEBOUNCE_MS),
    overviewListener ? COCKPIT_REFRESH_MS : THROTTLE_MS,
  )
}

/** Reload the queries that the pending changes affect, and drop the changes that arrived by `settledAt`. */
function refresh(settledAt: number): void {
  clearTimeout(throttleTimer)
  throttleTimer = undefined
  if (changes.size) refreshTogether(findOutdated([...openQueries], [...changes.keys()]))
  for (const [change, at] of changes) if (at <= settledAt) changes.delete(change)
}

/** Refresh after a vote, hearing or topic changes, unless the page shows a different one. */
function onDecisionChanged({ data }: MessageEvent<string>): void {
  const change: Change = JSON.parse(data)
  const [, section, openId] = location.pathname.split('/')
  // An election's page shows its rounds, which have other ids.
  if (section === 'desk' || section === 'elections' || !openId || openId === change.decision_id)
    setTimeout(() => scheduleRefresh(change), Math.random() * JITTER_MS)
}

/** Set the listener for the district's live figures; null removes it. */
export function setOverviewListener(listener: typeof overviewListener): void {
  overviewListener = listener
  refresh(Infinity)
  reconnect()
}

/** Schedule a full reload and a new attempt to connect. Both are cancelled if a stream opens first. */
function schedulePoll(): void {
  clearTimeout(pollTimer)
  pollTimer = setTimeout(
    () => {
      if (backoff < (location.pathname.split('/')[1] === 'desk' ? DESK_BACKOFF : PHONE_BACKOFF)) backoff *= 2
      if (!signedOut.value) scheduleRefresh()
      reconnect()
    },
    POLL_MS * backoff * (Math.random() + 0.5),
  )
}

/** Close the event stream, and open a new one if the page is visible. */
function reconnect(): void {
  clearTimeout(pollTimer)
  eventSource?.close()
  eventSource = null
  if (!notifyReconnected || document.hidden) return
  const stream = (eventSource = new EventSource(href(url('/changes', overviewListener ? { overview: true } : {}))))
  // Events are lost between connections, unless the server has announced the end: it then sends what was missed.
  let mayHaveMissed = backoff > 1
  stream.addEventListener('overview', overviewListener as EventListener)
  stream.addEventListener('decision', onDecisionChanged)
  stream.addEventListener('told', () => setTimeout(scheduleRefresh, Math.random() * THROTTLE_MS))
  stream.addEventListener('ending', () => {
    mayHaveMissed = false
    notifyReconnected!()
  })
  stream.onmessage = ({ data }) => scheduleRefresh(JSON.parse(data))
  stream.onopen = () => {
    clearTimeout(pollTimer)
    backoff = 1
    if (mayHaveMissed) catchUp()
    mayHaveMissed = true
  }
  stream.onerror = () => {
    if (stream.readyState !== stream.CLOSED) return
    eventSource = null
    // EventSource hides the status code. Reading the account detects an ended session.
    if (!signedOut.value) notifyReconnected!()
    schedulePoll()
  }
  // A proxy may stall a stream without any error, so poll until it opens.
  schedulePoll()
}

function catchUp(): void {
  scheduleRefresh()
  notifyReconnected!()
}

document.addEventListener('visibilitychange', () => {
  reconnect()
  if (eventSource) catchUp()
})

/** Start live updates. The server drops the stream when the account changes, which triggers `onReconnection`. */
export function startLiveUpdates(onReconnection: () => void): void {
  notifyReconnected = onReconnection
  if (!eventSource) reconnect()
}

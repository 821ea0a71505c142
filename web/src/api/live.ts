import { refreshAll } from './answers'
import { signedOut } from './call'
import { api } from './client'
import { href, url } from './routes'
import type { Overview } from './types'

/** Several steps of one case come together; one look is enough for them. */
const TOGETHER_MS = 400
/** While changes come without pause, how often to look. */
const MEANWHILE_MS = 1000
const AGAIN_AFTER_MS = 30_000
/** A cockpit is given its numbers; what else stands on the page can wait. */
const BESIDE_THE_OVERVIEW_MS = 60_000

/** What a community decides many look at: their pages do not all ask in the same moment. */
const SPREAD_MS = 3000

let source: EventSource | null = null
let timer: ReturnType<typeof setTimeout> | undefined
let heardAt = 0
let again: ReturnType<typeof setTimeout> | undefined
let following = false
let reconnected = (): void => {}
let takeOverview: ((overview: Overview) => void) | null = null

function changed(): void {
  heardAt = Date.now()
  timer ??= setTimeout(look, takeOverview ? BESIDE_THE_OVERVIEW_MS : TOGETHER_MS)
}

function look(): void {
  // What came a moment ago may not be in the answers yet.
  timer = Date.now() - heardAt < TOGETHER_MS ? setTimeout(look, MEANWHILE_MS) : undefined
  refreshAll()
}

/** Something that the community decides has taken a step. A page about something else stays as it is. */
function decided({ data }: MessageEvent<string>): void {
  const [, kind, of] = location.pathname.split('/')
  if (kind === 'desk' || !of || of === JSON.parse(data).decision_id) setTimeout(changed, Math.random() * SPREAD_MS)
}

/** Also be given how the district stands, after each change, until the returned function is called. */
export function watchOverview(take: (overview: Overview) => void): () => void {
  const connectAgain = (): void => {
    clearTimeout(timer)
    timer = undefined
    source?.close()
    source = null
    if (following) listen()
  }
  takeOverview = take
  connectAgain()
  return () => {
    if (takeOverview !== take) return
    takeOverview = null
    connectAgain()
  }
}

/** Hear of changes while the page is seen. A browser connects again by itself, unless the system has refused it. */
function listen(): void {
  clearTimeout(again)
  const isVisible = document.visibilityState === 'visible'
  if (isVisible && (!source || source.readyState === EventSource.CLOSED)) {
    const opened = (source = new EventSource(href(takeOverview ? url('/changes', { overview: true }) : '/changes')))
    opened.addEventListener('overview', ({ data }) => takeOverview?.(JSON.parse(data)))
    opened.addEventListener('decision', decided)
    opened.addEventListener('told', () => setTimeout(changed, Math.random() * MEANWHILE_MS))
    let before = false
    opened.onmessage = changed
    // What happened between two connections was told to nobody.
    opened.onopen = () => {
      if (!before) return void (before = true)
      changed()
      reconnected()
    }
    opened.onerror = () => {
      if (opened.readyState !== EventSource.CLOSED || opened !== source) return
      // The browser does not say why. If the session has ended, this answer does.
      if (!signedOut.value) void api.get('/me').catch(() => {})
      again = setTimeout(listen, AGAIN_AFTER_MS)
    }
  } else if (!isVisible) {
    source?.close()
    source = null
  }
}

document.addEventListener('visibilitychange', () => {
  if (!following) return
  listen()
  if (!source) return
  changed()
  reconnected()
})

/** Keep what is shown up to date from now on, also after somebody has signed in again. A stream ends when its account changes. */
export function follow(onReconnection: () => void): void {
  reconnected = onReconnection
  following = true
  listen()
}

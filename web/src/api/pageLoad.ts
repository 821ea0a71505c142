/** Orders a page's first requests: some go before its scripts have loaded, and some wait for its main data. */
import { nextTick } from 'vue'
import { sleep } from '../lib/async'
import { call } from './call'
import type { Target } from './routes'

/** The requests that the page needs before it can show anything. */
const blockingRequests = new Set<Promise<unknown>>()
/** The longest that low-priority requests wait for the blocking ones. */
const MAX_WAIT_MS = 1000
const RENDER_MS = 100

/** Wait until the page has loaded and rendered its main data. */
export async function afterPageLoads(): Promise<void> {
  await nextTick()
  await Promise.race([Promise.allSettled(blockingRequests), sleep(MAX_WAIT_MS)])
  await sleep(RENDER_MS)
}

export function trackAsBlocking<Value>(request: Promise<Value>): Promise<Value> {
  blockingRequests.add(request)
  return request.finally(() => blockingRequests.delete(request))
}

const earlyRequests = new Map<string, Promise<unknown>>()

/** Start a request for public data before its page's scripts have loaded. The page's query reuses the response. */
export function requestEarly(address: Target<'get'>): void {
  const request = call(address)
  request.catch(() => {})
  earlyRequests.set(address, request)
}

/** GET an address. If `requestEarly` has already requested it, the first call reuses that response. */
export function load<Value>(address: string): Promise<Value> {
  const early = earlyRequests.get(address) as Promise<Value> | undefined
  earlyRequests.delete(address)
  return early?.catch(() => call<Value>(address)) ?? call(address)
}

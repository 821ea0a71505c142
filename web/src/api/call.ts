import { shallowRef } from 'vue'
import { syncClock } from '../time/clock'
import { withCentre, words } from '../words/words'

let caller = ''
/** True once the session has ended, or another tab has signed in as somebody else. */
export const signedOut = shallowRef(false)
/** True while an idle desk is locked. Its session has not ended, so the page keeps its state. */
export const isLocked = shallowRef(false)
/** Why the server revoked the session: the person was signed out everywhere, or the account was closed. */
export const endReason = shallowRef<'signed_out' | 'closed' | null>(null)

/** Send all requests as this account. The server refuses them if the session cookie belongs to another. */
export function callAs(account: string): void {
  caller = account
  signedOut.value = false
}

/** Return the id of the account that requests are sent as. */
export const callerId = (): string => caller

/** Validation errors by field name. */
export type Faults = Record<string, string>

/** The gateway refused, and said why. `code` is stable; `title` and `detail` are in the reader's language. */
export class Problem extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    title: string,
    readonly detail = '',
    readonly faults: Faults = {},
    readonly retryAfterS: number | null = null,
  ) {
    super(title)
  }
}

/** No answer came. Nobody knows whether the request arrived: send it again with the same key. */
export class Unreachable extends Error {}

/** Unauthorized, Request Timeout, Too Early and Too Many Requests. */
const RETRYABLE_STATUSES = [401, 408, 425, 429]

/** Return whether the server has refused a request for good, so that retrying it cannot help. */
export function isFinalRefusal(error: unknown): error is Problem {
  // A captive portal's page has no code: the system never saw the request.
  if (!(error instanceof Problem) || error.code === 'unknown') return false
  // A guest's limit lasts all day, which its sender has to be told.
  if (error.code.startsWith('guest_')) return true
  return error.status >= 400 && error.status < 500 && !RETRYABLE_STATUSES.includes(error.status)
}

export interface Options {
  method?: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'HEAD'
  /** The request is carried out once, however often it is sent with this key. */
  key?: string
  headers?: Record<string, string>
  /** The version that the user saw. The server refuses the request if the resource has changed since. */
  version?: number | undefined
  body?: FormData | Blob | object | undefined
  timeoutS?: number
  /** The request outlives the page. */
  keepalive?: boolean
}

/**
 * Send a request and return its answer, with no check of the path or the body. Pages use `api` of `client.ts`; this is
 * for requests that are built from stored or generated data. Throws: Problem, Unreachable.
 */
export async function call<Answer>(path: string, options: Options = {}): Promise<Answer> {
  const response = await send(path, options)
  if (!response.ok) throw await readProblem(response)
  return response.status === 204 ? (undefined as Answer) : response.json()
}

/** Send a request and return the response whatever its status is. The cookie names the caller. Throws: Unreachable. */
export async function send(path: string, options: Options = {}): Promise<Response> {
  const { body, key, method = body ? 'POST' : 'GET', timeoutS = 30 } = options
  const headers = new Headers({ 'Accept-Language': document.documentElement.lang, ...options.headers })
  if (key) headers.set('Idempotency-Key', key)
  if (options.version) headers.set('If-Match', `"v${options.version}"`)
  const account = caller
  if (account) headers.set('Qiaotou-Account', account)
  const isRaw = body instanceof FormData || body instanceof Blob
  if (body && !isRaw) headers.set('Content-Type', 'application/json')

  const sentAt = performance.now()
  const abort = new AbortController()
  const timer = setTimeout(() => abort.abort(), timeoutS * 1000)
  try {
    const response = await fetch(`/api/v1${path}`, {
      method,
      headers,
      signal: abort.signal,
      keepalive: !!options.keepalive,
      ...(body && { body: isRaw ? body : JSON.stringify(body) }),
    })
    syncClock(response.headers.get('Qiaotou-Time'))
    const cause = account && response.status === 401 ? await readCause(response) : null
    if (account && account === caller) {
      endReason.value ??= cause?.ended ?? null
      if (cause?.locked) isLocked.value = true
      else trackSession(response.status, path, sentAt)
    }
    return response
  } catch (error) {
    throw new Unreachable(words.unreachable, { cause: error })
  } finally {
    clearTimeout(timer)
  }
}

const readCause = (response: Response): Promise<{ ended?: typeof endReason.value; locked?: boolean } | null> =>
  response
    .clone()
    .json()
    .then(
      ({ fields }) => fields,
      () => null,
    )

let lastUnauthorizedAt = -1

/** Update `signedOut` from the status of a response. */
function trackSession(status: number, path: string, sentAt: number): void {
  const isSignIn = /^\/sessions($|\/(lookup|residents))/.test(path)
  const isPublicPath = /^\/(reference|healthz|directory|cards)/.test(path)
  // A mistyped code or password does not end the present session.
  if ((status === 401 && !isSignIn) || endReason.value) {
    signedOut.value = true
    lastUnauthorizedAt = performance.now()
  }
  // A success proves a valid session, unless the path is public or the request predates the last 401.
  else if (status < 300 && sentAt > lastUnauthorizedAt && !isPublicPath) signedOut.value = false
}

export async function readProblem(response: Response): Promise<Problem> {
  // A proxy or a captive portal may answer with a page of its own: it has no code.
  const { code = 'unknown', title = words.unreachable, detail, fields } = await response.json().catch(() => ({}))
  return new Problem(
    response.status,
    code,
    withCentre(title),
    withCentre(detail),
    fields,
    Number(response.headers.get('Retry-After')) || null,
  )
}

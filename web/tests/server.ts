import { expect, vi } from 'vitest'
import { waitFor } from './waiting'

/** A request as the gateway would have received it. */
export interface Received {
  method: string
  path: string
  key: string | null
  account: string | null
  body: unknown
}

type Handler = (request: Received) => Response | Promise<Response>

export const json = (body: object, status = 200, headers: Record<string, string> = {}): Response =>
  new Response(JSON.stringify(body), { status, headers })

export const refusal = (status: number, code: string, detail = ''): Response =>
  json({ code, title: `Title of ${code}.`, detail }, status)

export function offline(): never {
  throw new TypeError('Failed to fetch')
}

/** Stand in for the network. Requests are recorded in `received`, except those for the time, and answered by `handler`. */
export function fakeServer(handler: Handler) {
  const server = { handler, received: [] as Received[], clockBehindMs: 0 }
  vi.stubGlobal('fetch', async (address: string, { method = 'GET', headers: given, body }: RequestInit = {}) => {
    const headers = new Headers(given)
    const path = address.replace('/api/v1', '')
    if (path === '/healthz')
      return json({}, 200, { 'Qiaotou-Time': new Date(Date.now() - server.clockBehindMs).toISOString() })
    const request = {
      method,
      path,
      key: headers.get('Idempotency-Key'),
      account: headers.get('Qiaotou-Account'),
      body: typeof body === 'string' ? JSON.parse(body) : body,
    }
    server.received.push(request)
    return server.handler(request)
  })
  return server
}

/** The server's answers by path, with or without its query or a method before it. A test may change them later. */
export type Answers = Record<string, object | Handler>

/** Answer from `answers`, or else with `otherwise`, and return ways to look at what was sent. */
export function answerWith(answers: Answers, otherwise: Handler) {
  const server = fakeServer(request => {
    const { method, path } = request
    const answer = answers[`${method} ${path}`] ?? answers[path] ?? answers[path.split('?')[0]!] ?? otherwise
    if (typeof answer === 'function') return (answer as Handler)(request)
    return answer instanceof Response ? answer.clone() : json(answer)
  })
  const { received } = server
  const posted = () =>
    received.filter(({ method }) => method === 'POST').map(({ path, body }): [string, unknown] => [path, body])
  const bodies = (path?: string) =>
    received
      .filter(each => each.method !== 'GET' && (!path || each.path === path))
      .map(({ body }) => (body instanceof FormData ? Object.fromEntries(body) : body))
  return {
    server,
    received,
    /** The path and body of each POST so far. */
    posted,
    /** The bodies sent so far, to one path or to any. */
    bodies,
    /** Wait until exactly these paths and bodies, or larger bodies, have been posted. Searches do not count. */
    posts: (...expected: unknown[][]) =>
      waitFor(() => expect(posted().filter(([path]) => !path.endsWith('/search'))).toMatchObject(expected)),
    /** The same for the bodies sent to one path. */
    sends: (path: string, ...expected: object[]) => waitFor(() => expect(bodies(path)).toMatchObject(expected)),
    /** Wait for a POST to a path with this ending, and return the body of the last one. */
    sent: (ending: string) =>
      waitFor(() => {
        const found = posted().filter(([path]) => path.endsWith(ending))
        expect(found, `requests to ${ending}`).not.toEqual([])
        return found.pop()![1] as Record<string, unknown>
      }),
  }
}

import { vi } from 'vitest'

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

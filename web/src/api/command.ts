/** Gives commands their idempotency keys, so that pressing a button again after a lost response does nothing twice. */
import { uuid } from '../lib/uuid'
import { call, callerId, isFinalRefusal, type Options } from './call'

/** For each path, the last command whose outcome is unknown. */
const unconfirmed = new Map<string, { content: string; key: string; version: number | undefined }>()

/** Return a string that is equal for equal request bodies, including uploads. */
export function fingerprint(body: unknown): string {
  if (!(body instanceof FormData)) return JSON.stringify(body ?? null)
  return JSON.stringify([...body], (_, value) => (value instanceof File ? [value.name, value.size] : value))
}

/** Send a command. Until the server accepts or refuses it, a repeat reuses its key. Throws: Problem, Unreachable. */
export async function sendCommand<Result>(path: string, body?: object, options: Options = {}): Promise<Result> {
  const content = callerId() + fingerprint(body)
  const earlier = unconfirmed.get(path)
  const { key, version } = earlier?.content === content ? earlier : { key: uuid(), version: options.version }
  unconfirmed.set(path, { content, key, version })
  const forget = () => unconfirmed.get(path)?.key === key && unconfirmed.delete(path)
  try {
    const result = await call<Result>(path, { method: 'POST', key, ...options, version, body })
    forget()
    return result
  } catch (error) {
    if (isFinalRefusal(error)) forget()
    throw error
  }
}

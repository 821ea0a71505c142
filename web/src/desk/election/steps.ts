import { call } from '../../api/call'
import { isFinal } from '../../outbox/delivery'
import { uuid } from '../../outbox/ids'

/** Return a sender that repeats an unanswered request under its key, so that the step is taken once. */
export function sender(): (path: string, body: object) => Promise<unknown> {
  let last = { request: '', key: '' }
  return async (path, body) => {
    const request = JSON.stringify([path, body])
    if (request !== last.request) last = { request, key: uuid() }
    try {
      const answer = await call(path, { body, key: last.key })
      last = { request: '', key: '' }
      return answer
    } catch (error) {
      if (isFinal(error)) last = { request: '', key: '' }
      throw error
    }
  }
}

import { uuid } from '../lib/uuid'
import { call, Problem } from './call'
import type { Answer, Body, Target } from './routes'

const OUTCOME_UNKNOWN = [502, 503, 504]
const keys = new Map<string, string>()

/**
 * Take a step. Asked for again after its answer was lost, it is still the same step.
 * Throws: Problem, Unreachable.
 */
export const take: <T extends Target<'post'>>(
  path: T,
  body: Body<NoInfer<T>>,
  version?: number,
) => Promise<Answer<T, 'post'>> = takeUnchecked

/** The same for a form whose path and fields were checked where it was described. */
export async function takeUnchecked<Receipt>(path: string, body: unknown, version?: number): Promise<Receipt> {
  const name = `${path} ${JSON.stringify(body)}`
  const key = keys.get(name) ?? uuid()
  keys.set(name, key)
  try {
    const answer = await call<Receipt>(path, {
      key,
      body: body as object,
      ...(version && { headers: { 'If-Match': `"v${version}"` } }),
    })
    keys.delete(name)
    return answer
  } catch (error) {
    if (error instanceof Problem && !OUTCOME_UNKNOWN.includes(error.status)) keys.delete(name)
    throw error
  }
}

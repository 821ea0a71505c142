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

const AT_ONCE = 6

/** Do the same for many, some at a time, and return why it failed for those for which it did. */
export async function each<Item>(items: Item[], does: (item: Item) => Promise<unknown>): Promise<Map<Item, Error>> {
  const failed = new Map<Item, Error>()
  const waiting = [...items]
  const worker = async (): Promise<void> => {
    for (let item = waiting.shift(); item !== undefined; item = waiting.shift()) {
      const one = item
      await does(one).catch((error: Error) => failed.set(one, error))
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, worker))
  return failed
}

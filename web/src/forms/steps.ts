import { useAction } from '../api/action'
import { call, Problem } from '../api/call'
import type { Body, Target } from '../api/routes'
import { uuid } from '../lib/uuid'

/** Take steps that only count now, so they bypass the outbox. `after` runs whether or not the step was taken. */
export function useSteps(after: () => void) {
  const sending = useAction({ concurrent: true })

  /** Return the code of a refusal, or nothing if the step was taken. */
  async function act<T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>): Promise<string | undefined> {
    let refusal: string | undefined
    await sending.run(
      () => call(path, { body: body as object, key: uuid() }),
      error => (refusal = error instanceof Problem ? error.code : 'unreachable'),
    )
    after()
    return refusal
  }
  return { act, sending }
}

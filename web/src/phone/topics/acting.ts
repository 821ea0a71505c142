import { ref } from 'vue'
import { call, Problem } from '../../api/call'
import type { Body, Target } from '../../api/routes'
import { uuid } from '../../outbox/ids'

/** Take steps that count only now, one at a time, and say why one was refused. */
export function acting(after: () => void) {
  const isBusy = ref(false)
  const fault = ref('')

  /** Return the code of a refusal, or nothing if the step was taken. */
  async function act<T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>): Promise<string | undefined> {
    isBusy.value = true
    fault.value = ''
    try {
      await call(path, { body: body as object, key: uuid() })
    } catch (error) {
      fault.value = [(error as Error).message, error instanceof Problem && error.detail].filter(Boolean).join('。')
      return error instanceof Problem ? error.code : 'unreachable'
    } finally {
      isBusy.value = false
      after()
    }
    return undefined
  }

  return { act, fault, isBusy }
}

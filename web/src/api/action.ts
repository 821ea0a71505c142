import { reactive } from 'vue'
import { inChinese, words } from '../words/words'
import { Problem } from './call'

/** Return what to tell a person about an error: for a refusal, the server's title and its explanation. */
export function errorMessage(error: unknown): string {
  const title = (error instanceof Error && error.message) || words.unreachable
  if (!(error instanceof Problem && error.detail)) return title
  // The title of a conflict guesses at a duplicate, which its detail may contradict.
  if (error.code === 'conflict') return error.detail.charAt(0).toUpperCase() + error.detail.slice(1)
  if (/[.。]$/.test(title)) return `${title} ${error.detail}`
  return title + (inChinese() ? '：' : ': ') + error.detail
}

/** The busy and error state of a form, or of anything else that a person waits for. */
export interface Action {
  readonly busy: boolean
  /** Why the last action failed. A page may also set it, for input that it rejects itself. */
  error: string
  /** Run an action; it never throws. `onError` is called once `error` is set, and may change it. */
  run(action: () => unknown, onError?: (error: unknown) => void): Promise<void>
}

/** An action that starts while another runs is ignored, like a double tap, unless actions may be `concurrent`. */
export function useAction({ concurrent = false } = {}): Action {
  let running = 0
  const state = reactive({
    busy: false,
    error: '',
    async run(action: () => unknown, onError?: (error: unknown) => void): Promise<void> {
      if (running && !concurrent) return
      running += 1
      state.busy = true
      state.error = ''
      try {
        await action()
      } catch (error) {
        state.error = errorMessage(error)
        onError?.(error)
      } finally {
        running -= 1
        state.busy = running > 0
      }
    },
  })
  return state
}

import { call, isFinalRefusal } from '../api/call'
import type { RequestOptions } from '../api/client'
import { fingerprint } from '../api/command'
import { now } from '../time/clock'
import type { Draft } from './draft'

/** Derive a UUID from another one and a label (FNV-1a), so that every tab and every reload arrives at the same one. */
function deriveKey(base: string, label: string): string {
  let hash = parseInt(base.slice(-8), 16)
  for (const character of label) hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193)
  return base.slice(0, -8) + (hash >>> 0).toString(16).padStart(8, '0')
}

interface SentRequest {
  /** The fingerprint of the body. */
  content: string
  /** The version of the record that the first attempt was based on. */
  version: number | undefined
  isAccepted: boolean
  result?: unknown
}

/**
 * Sends the requests of one submission, which may take several presses of the button.
 *
 * A request keeps its key while its outcome is unknown, even if the user edits the form. The server then either
 * executes it once or answers `key_reused`; it never creates a second record.
 */
export class FormRequests {
  private readonly sent = new Map<string, SentRequest>()
  private pathsOfThisPress: string[] = []
  /** The time of the submission. A retry keeps it, so that its body stays the same. */
  submittedAt = 0

  constructor(private readonly draft: Pick<Draft<object>, 'key' | 'attempts' | 'save'>) {}

  get isOutcomeUnknown(): boolean {
    return [...this.sent.values()].some(request => !request.isAccepted)
  }

  startPress(): void {
    this.pathsOfThisPress = []
    if (!this.sent.size) this.submittedAt = now()
  }

  clear(): void {
    this.sent.clear()
  }

  /** Throws: Problem, Unreachable. */
  async post(path: string, body?: object, options: RequestOptions = {}): Promise<unknown> {
    // One press may post to a path several times, so the id includes a count.
    const id = `${path} ${this.pathsOfThisPress.filter(earlier => earlier === path).length}`
    this.pathsOfThisPress.push(path)
    const content = fingerprint(body)
    const isEditedSinceAccepted = this.sent.get(id)?.isAccepted && this.sent.get(id)?.content !== content
    if (isEditedSinceAccepted) this.replaceKey(id)

    const earlier = this.sent.get(id)
    if (earlier?.isAccepted) return earlier.result
    const request: SentRequest = { content, version: (earlier ?? options).version, isAccepted: false }
    this.sent.set(id, request)
    try {
      request.result = await call(path, {
        ...options,
        method: 'POST',
        body,
        key: this.keyOf(id),
        version: request.version,
      })
      request.isAccepted = true
      return request.result
    } catch (error) {
      // Refusing an edit as invalid says nothing about the unanswered original.
      const originalMayExist = earlier && earlier.content !== content
      if (isFinalRefusal(error) && originalMayExist && error.code === 'invalid') this.sent.set(id, earlier)
      else if (isFinalRefusal(error)) this.replaceKey(id)
      throw error
    }
  }

  private keyOf(id: string): string {
    const attempt = (this.draft.attempts[id] ??= 0)
    this.draft.save()
    return deriveKey(this.draft.key, `${id} ${attempt}`)
  }

  private replaceKey(id: string): void {
    this.sent.delete(id)
    this.draft.attempts[id] = (this.draft.attempts[id] ?? 0) + 1
    this.draft.save()
  }
}

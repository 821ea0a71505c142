import { shallowRef } from 'vue'
import { refreshAll } from '../api/answers'
import { Problem } from '../api/call'
import type { Entry } from '../storage/store'
import { deliver } from './delivery'

export type Progress = 'idle' | 'sending' | 'unreachable'

const FIRST_PAUSE_S = 5
const LONGEST_PAUSE_S = 300
/** Whoever has heard nothing of the sending tab for so long tries it too: that tab may be gone. */
const SILENCE_S = 60

interface Queue {
  /** Return the entry to send next. */
  next: (without: Entry[]) => Promise<Entry | undefined>
  changed: () => Promise<void>
}

/**
 * Sends one entry after the other, oldest first. Only one tab sends, and tells the others how it goes. Without TLS there
 * are no locks, and the keys make a repeat harmless.
 */
export class Lane {
  readonly progress = shallowRef<Progress>('idle')
  private readonly otherTabs: BroadcastChannel | null
  private turn: Promise<void> = Promise.resolve()
  private timer: ReturnType<typeof setTimeout> | undefined
  private pauseS = FIRST_PAUSE_S

  constructor(
    private readonly name: string,
    private readonly queue: Queue,
  ) {
    this.otherTabs = 'BroadcastChannel' in self ? new BroadcastChannel(`outbox ${name}`) : null
    this.otherTabs?.addEventListener('message', ({ data }) => {
      this.progress.value = data as Progress
      if (data === 'idle') clearTimeout(this.timer)
      else this.sendIn(SILENCE_S)
    })
  }

  send(): Promise<void> {
    clearTimeout(this.timer)
    const send = (): Promise<void> => this.sendAll()
    return (this.turn = this.turn.then(
      () => navigator.locks?.request(`outbox ${this.name}`, send).catch(send) ?? send(),
    ))
  }

  private async sendAll(): Promise<void> {
    const failed: Entry[] = []
    try {
      for (let next = await this.queue.next(failed); next; next = await this.queue.next(failed)) {
        this.say('sending')
        await deliver(next).catch(error => {
          if (!isItsOwn(error)) throw error
          failed.push(next!)
        })
        await this.queue.changed()
        refreshAll()
      }
      this.say('idle')
      if (failed.length) this.rest(null)
      else this.pauseS = FIRST_PAUSE_S
    } catch (error) {
      // The session has ended: signing in begins again.
      const isSignedOut = error instanceof Problem && error.status === 401
      this.say(isSignedOut ? 'idle' : 'unreachable')
      if (!isSignedOut) this.rest(error)
    }
  }

  private say(progress: Progress): void {
    if (this.progress.value === progress) return
    this.progress.value = progress
    this.otherTabs?.postMessage(progress)
  }

  private rest(error: unknown): void {
    const retryAfterS = error instanceof Problem ? error.retryAfterS : null
    this.sendIn((retryAfterS ?? this.pauseS) * (1 + Math.random() / 4))
    this.pauseS = Math.min(2 * this.pauseS, LONGEST_PAUSE_S)
  }

  private sendIn(seconds: number): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.send(), 1000 * seconds)
  }
}

/** Return whether the fault lies with this one entry: the others are sent all the same. */
const isItsOwn = (error: unknown): boolean =>
  error instanceof Problem && (error.code === 'internal' || error.status === 413)

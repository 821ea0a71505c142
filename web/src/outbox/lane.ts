import { shallowRef } from 'vue'
import { Problem } from '../api/call'
import { refreshAll } from '../api/query'
import type { Entry } from '../storage/store'
import { deliver } from './delivery'

export type Progress = 'idle' | 'sending' | 'unreachable'

const FIRST_PAUSE_S = 5
const LONGEST_PAUSE_S = 300
/** If the sending tab is silent this long, it may have been closed, and this tab takes over. */
const TAKEOVER_AFTER_S = 60

interface Queue {
  /** Return the entry to send next. */
  next: (skipped: Entry[]) => Promise<Entry | undefined>
  /** Called after an entry has been processed. */
  changed: () => Promise<void>
}

/**
 * Sends entries one at a time, oldest first. A lock lets only one tab send. Without TLS there are no locks, and
 * idempotency keys make duplicates harmless.
 */
export class Lane {
  readonly progress = shallowRef<Progress>('idle')
  private readonly otherTabs: BroadcastChannel | null
  private currentRun: Promise<void> = Promise.resolve()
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
      else this.sendIn(TAKEOVER_AFTER_S)
    })
  }

  /** Send all waiting entries, once the current run has ended. */
  send(): Promise<void> {
    clearTimeout(this.timer)
    const send = (): Promise<void> => this.sendAll()
    const sendWithLock = () => navigator.locks?.request(`outbox ${this.name}`, send).catch(send) ?? send()
    this.currentRun = this.currentRun.then(sendWithLock)
    return this.currentRun
  }

  private async sendAll(): Promise<void> {
    const failed: Entry[] = []
    try {
      for (let next = await this.queue.next(failed); next; next = await this.queue.next(failed)) {
        this.setProgress('sending')
        await deliver(next).catch(error => {
          if (!affectsOnlyThisEntry(error)) throw error
          failed.push(next!)
        })
        await this.queue.changed()
        refreshAll()
      }
      this.setProgress('idle')
      if (failed.length) this.backOff(null)
      else this.pauseS = FIRST_PAUSE_S
    } catch (error) {
      // No retry is scheduled: signing in restarts the outbox.
      const isSignedOut = error instanceof Problem && error.status === 401
      this.setProgress(isSignedOut ? 'idle' : 'unreachable')
      if (!isSignedOut) this.backOff(error)
    }
  }

  private setProgress(progress: Progress): void {
    if (this.progress.value === progress) return
    this.progress.value = progress
    this.otherTabs?.postMessage(progress)
  }

  private backOff(error: unknown): void {
    const retryAfterS = error instanceof Problem ? error.retryAfterS : null
    this.sendIn((retryAfterS ?? this.pauseS) * (1 + Math.random() / 4))
    this.pauseS = Math.min(2 * this.pauseS, LONGEST_PAUSE_S)
  }

  private sendIn(seconds: number): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.send(), 1000 * seconds)
  }
}

const affectsOnlyThisEntry = (error: unknown): boolean =>
  error instanceof Problem && (error.code === 'internal' || error.status === 413)

/** Counts beside the page, so that the page never freezes. It starts with one message, and answers with several. */
import type { Known } from './checks/check'
import { Unreadable } from './json'
import { recount, type Recount } from './verify'

export interface Task {
  file: ArrayBuffer
  known: Known
}

export type Answer =
  | { kind: 'progress'; done: number; all: number }
  | { kind: 'counted'; recount: Recount }
  | { kind: 'unreadable'; why: string; where: string }

const answer = (message: Answer): void => postMessage(message)

addEventListener('message', ({ data: { file, known } }: MessageEvent<Task>) => {
  try {
    answer({
      kind: 'counted',
      recount: recount(new Uint8Array(file), known, (done, all) => answer({ kind: 'progress', done, all })),
    })
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error
    answer({ kind: 'unreadable', why: error.why, where: error.where })
  }
})

/** The web worker that recounts a bundle. It answers each task with progress messages, then a result. */
import type { KnownValues } from './checks/check'
import { UnreadableFile } from './json'
import { recount, type Recount } from './verify'

export interface WorkerTask {
  file: ArrayBuffer
  known: KnownValues
}

export type WorkerReply =
  | { kind: 'progress'; done: number; all: number }
  | { kind: 'counted'; recount: Recount }
  | { kind: 'unreadable'; why: string; where: string }

const reply = (message: WorkerReply): void => postMessage(message)

addEventListener('message', ({ data: { file, known } }: MessageEvent<WorkerTask>) => {
  try {
    reply({
      kind: 'counted',
      recount: recount(new Uint8Array(file), known, (done, all) => reply({ kind: 'progress', done, all })),
    })
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error
    reply({ kind: 'unreadable', why: error.why, where: error.where })
  }
})

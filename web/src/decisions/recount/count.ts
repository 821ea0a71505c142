import type { KnownValues } from './checks/check'
import type { WorkerReply, WorkerTask } from './counter'

/** The recount worker. It starts with the page, so that it still works if the network drops. */
const worker = new Worker(new URL('./counter.ts', import.meta.url), { type: 'module' })

type Result = Exclude<WorkerReply, { kind: 'progress' }>

/** Recount a file in the web worker. Rejects if the worker fails, for example for lack of memory. */
export const recountInWorker = (
  file: ArrayBuffer,
  known: KnownValues,
  onProgress: (done: number, all: number) => void,
): Promise<Result> =>
  new Promise((resolve, reject) => {
    worker.onerror = ({ message }) => reject(new Error(message))
    worker.onmessage = ({ data }: MessageEvent<WorkerReply>) =>
      data.kind === 'progress' ? onProgress(data.done, data.all) : resolve(data)
    worker.postMessage({ file, known } satisfies WorkerTask, [file])
  })

import type { Known } from './checks/check'
import type { Answer, Task } from './counter'

/** Made with the page, so that it is there when the network is gone. */
const worker = new Worker(new URL('./counter.ts', import.meta.url), { type: 'module' })

type Result = Exclude<Answer, { kind: 'progress' }>

/** Recount a file beside the page. Rejects if the device cannot, for example for lack of memory. */
export const count = (
  file: ArrayBuffer,
  known: Known,
  progress: (done: number, all: number) => void,
): Promise<Result> =>
  new Promise((resolve, reject) => {
    worker.onerror = ({ message }) => reject(new Error(message))
    worker.onmessage = ({ data }: MessageEvent<Answer>) =>
      data.kind === 'progress' ? progress(data.done, data.all) : resolve(data)
    worker.postMessage({ file, known } satisfies Task, [file])
  })

// Runs the script of a web worker: each line of input is a task `{ text, known }`, and each line of output its result.
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { runInThisContext } from 'node:vm'

let onMessage
globalThis.addEventListener = (_, listener) => (onMessage = listener)
globalThis.postMessage = reply => reply.kind === 'progress' || console.log(JSON.stringify(reply))
runInThisContext(readFileSync(process.argv[2], 'utf8'))

for await (const line of createInterface({ input: process.stdin })) {
  const { text, known } = JSON.parse(line)
  onMessage({ data: { file: new TextEncoder().encode(text).buffer, known } })
}

// For tools/bench/texts/form.py: reads `{ texts, categories }` as JSON, and writes what the report form makes of each text.
import { json } from 'node:stream/consumers'
import { join } from 'node:path'
import { runnerImport } from 'vite'

const { module: everyday } = await runnerImport(join(import.meta.dirname, '../src/words/everyday.ts'))
const { texts, categories } = await json(process.stdin)
const guesses = texts.map(text => ({
  ...everyday.guessCategory(text, categories),
  offered: !!everyday.suggestCategory(text, categories),
}))
process.stdout.write(JSON.stringify(guesses))

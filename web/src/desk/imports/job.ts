import { computed, shallowRef } from 'vue'
import { callerId, Problem, Unreachable } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { ImportView } from '../../api/types'
import { uuid } from '../../lib/uuid'
import { loadLocal, saveLocal } from '../../storage/store'
import { inChinese } from '../../words/words'

/** A file with what was said of it. Its bytes are kept: what is imported is what was checked. */
export interface ImportFile {
  file: File
  kind: string
  correct: boolean
}

const POLL_MS = 1000
const UPLOAD_S = 180

/** The import that was begun last on this device, by its id, and what the system tells of it. */
const importId = shallowRef('')
export const job = shallowRef<ImportView>()
/** What it is doing; nothing once it has ended. */
export const doing = computed(() => {
  const state = importId.value && (job.value?.state ?? 'queued')
  return ['queued', 'checking', 'writing'].includes(state) ? state : ''
})

/** Nobody could be asked how far it is; it goes on all the same. */
export const isLost = shallowRef(false)

/** What was checked, as long as the page is not loaded anew. */
export const checked = shallowRef<ImportFile>()

/** The check whose file was sent to be imported, without an answer so far. */
const taken = shallowRef<string>()
/** The file may have been imported, although the last that is known of it is its check. */
export const isUnanswered = computed(() => taken.value === importId.value)

const noteTaken = (id: string | undefined): Promise<void> => {
  taken.value = id
  return saveLocal(`import taken ${callerId()}`, id)
}

let unanswered = { fingerprint: '', key: '' }

const remember = (id: string): Promise<void> => {
  importId.value = id
  job.value = undefined
  return saveLocal(`import ${callerId()}`, id || undefined)
}

/** Return to the import that this account has begun last. */
export async function recall(): Promise<void> {
  const id = (await loadLocal<string>(`import ${callerId()}`)) ?? ''
  taken.value = await loadLocal<string>(`import taken ${callerId()}`)
  // Another tab, or whoever used this one before, may have begun a different one.
  if (id !== importId.value) checked.value = job.value = undefined
  importId.value = id
  if (id) await ask(id)
}

/** Hand a file in. Throws: Problem, Unreachable. */
export async function begin(chosen: ImportFile, how: { dry_run: boolean; skip_faulty: boolean }): Promise<void> {
  const fields = { kind: chosen.kind, correct: chosen.correct, ...how, language: inChinese() ? 'zh' : 'en' }
  const body = new FormData()
  for (const [name, value] of Object.entries(fields)) body.append(name, String(value))
  body.append('file', chosen.file)
  // The same request again, after no answer came, is carried out once.
  const fingerprint = JSON.stringify([fields, chosen.file.name, chosen.file.size, chosen.file.lastModified])
  const key = unanswered.fingerprint === fingerprint ? unanswered.key : uuid()
  unanswered = { fingerprint, key }
  const takenBefore = taken.value
  // The system goes on with a file that it has received, even if this page is closed before the answer.
  if (!how.dry_run) await noteTaken(importId.value)
  try {
    const receipt = await api.post('/people/import-jobs', body, { key, timeoutS: UPLOAD_S })
    checked.value = how.dry_run ? chosen : undefined
    await remember(receipt.import_id)
    await noteTaken(undefined)
  } catch (error) {
    if (!(error instanceof Unreachable)) unanswered = { fingerprint: '', key: '' }
    if (error instanceof Problem && error.status < 500) await noteTaken(takenBefore)
    throw error
  }
  unanswered = { fingerprint: '', key: '' }
}

/** Ask how far the import is until it has ended or nobody looks any more. */
export async function follow(isWatched: () => boolean): Promise<void> {
  const id = importId.value
  while (doing.value && id === importId.value && isWatched()) {
    await ask(id)
    if (doing.value) await new Promise(resolve => setTimeout(resolve, POLL_MS))
  }
}

async function ask(id: string): Promise<void> {
  try {
    const found = await api.get(url('/people/import-jobs/{import_id}', { import_id: id }))
    if (id === importId.value) job.value = found
    isLost.value = false
  } catch (error) {
    // Its result is kept for a day.
    if (error instanceof Problem && error.status === 404 && id === importId.value) return leave()
    isLost.value = true
  }
}

/** Make room for another file. */
export const leave = (): Promise<void> => {
  checked.value = undefined
  return remember('')
}

import { computed, shallowRef } from 'vue'
import { callerId, Problem } from '../../api/call'
import { api } from '../../api/client'
import { pollJob } from '../../api/poll'
import { url } from '../../api/routes'
import type { ImportView } from '../../api/types'
import { loadLocal, saveLocal } from '../../storage/store'
import { inChinese } from '../../words/words'
import { buildUpload, isRunning, UPLOAD, type ImportSource } from './flow/source'

/** A file and its import options. The bytes are held in memory, so that exactly what was checked is imported. */
export interface ImportFile {
  source: ImportSource
  /** The grid of the addresses that name none, or ''. */
  grid: string
  kind: string
  /** Whether the file's values replace differing ones on record. */
  correct: boolean
  /** The rows whose people are confirmed to be present, whatever a remark mentions. */
  presentRows?: number[]
  /** The right name of each doubtful estate; its own, if it is really new. */
  estates?: Record<string, string>
  /** The answers about doubtful cells, by a question's key or by the code of all like questions. */
  answers?: Record<string, string>
}

export type ImportAnswers = Pick<ImportFile, 'presentRows' | 'estates' | 'answers'>

const POLL_MS = 1000

/** The latest import started on this device. */
const importId = shallowRef('')
export const job = shallowRef<ImportView>()
/** The job's state while it runs, otherwise ''. */
export const runningState = computed(() => {
  const state = importId.value && (job.value?.state ?? 'queued')
  return isRunning(state) ? state : ''
})

/** The progress could not be loaded. The job continues on the server. */
export const isPollingFailing = shallowRef(false)

/** The file of the latest job. It does not survive a reload. */
export const checkedFile = shallowRef<ImportFile>()

/** The dry run whose file has been sent for the real import, until the server responds. */
const submittedDryRunId = shallowRef<string>()
/** The real import got no response, so it may have run although `job` still shows the dry run. */
export const isUnanswered = computed(() => submittedDryRunId.value === importId.value)

const saveSubmittedDryRunId = (id: string | undefined): Promise<void> => {
  submittedDryRunId.value = id
  return saveLocal(`import taken ${callerId()}`, id)
}

const setCurrentImport = (id: string): Promise<void> => {
  importId.value = id
  job.value = undefined
  return saveLocal(`import ${callerId()}`, id || undefined)
}

/** Restore this account's latest import from storage. */
export async function restoreImport(): Promise<void> {
  const id = (await loadLocal<string>(`import ${callerId()}`)) ?? ''
  submittedDryRunId.value = await loadLocal<string>(`import taken ${callerId()}`)
  // Another tab, or an earlier user of this one, may have started a different import.
  if (id !== importId.value) checkedFile.value = job.value = undefined
  importId.value = id
  if (id) await loadJob(id)
}

/** Upload a file and start its job. Throws: Problem, Unreachable. */
export async function startImport(upload: ImportFile, mode: { dry_run: boolean; skip_faulty: boolean }): Promise<void> {
  const { source, presentRows, estates = {}, answers = {}, ...options } = upload
  const body = buildUpload(source, {
    ...options,
    ...mode,
    present_rows: presentRows,
    estates: JSON.stringify(estates),
    answers: JSON.stringify(answers),
    language: inChinese() ? 'zh' : 'en',
  })
  const previousId = submittedDryRunId.value
  // The server imports a file that it has received, even if this page closes before the response.
  if (!mode.dry_run) await saveSubmittedDryRunId(importId.value)
  try {
    const receipt = await api.post('/people/import-jobs', body, UPLOAD)
    checkedFile.value = upload
    await setCurrentImport(receipt.import_id)
    await saveSubmittedDryRunId(undefined)
  } catch (error) {
    if (error instanceof Problem && error.status < 500) await saveSubmittedDryRunId(previousId)
    throw error
  }
}

/** Poll the current import until it ends or `signal` aborts. */
export async function pollImport(signal: AbortSignal): Promise<void> {
  const id = importId.value
  const isAwaited = () => !!runningState.value && id === importId.value
  if (isAwaited()) await loadJob(id)
  await pollJob<void>(undefined, () => loadJob(id), { isRunning: isAwaited, signal, everyMs: POLL_MS })
}

async function loadJob(id: string): Promise<void> {
  try {
    const latest = await api.get(url('/people/import-jobs/{import_id}', { import_id: id }))
    if (id === importId.value) job.value = latest
    isPollingFailing.value = false
  } catch (error) {
    // The server keeps a result for only a day.
    if (error instanceof Problem && error.status === 404 && id === importId.value) return clearImport()
    isPollingFailing.value = true
  }
}

export const clearImport = (): Promise<void> => {
  checkedFile.value = undefined
  return setCurrentImport('')
}

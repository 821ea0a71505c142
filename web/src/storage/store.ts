import type { CaseView } from '../api/types'
import { computed } from 'vue'
import { all, get, keys, unwritten, update, write, type Change } from './database'

/**
 * - `waiting`: it is sent as soon as the system can be reached.
 * - `refused`: the system has said no, or its owner has held it back to change it; a person corrects it or deletes it.
 * - `arrived`: the system has it; its words and files are gone from this device.
 *
 * There is no `sending`: a browser that is killed would leave it behind.
 */
export type State = 'waiting' | 'refused' | 'arrived'

/** The kinds of request that can be made offline. */
export type Kind =
  | 'report'
  | 'settle'
  | 'update'
  | 'evidence'
  | 'withdraw'
  | 'answer'
  | 'support'
  | 'confidentiality'
  | 'check'
  | 'failCheck'
  | 'satisfied'
  | 'dissatisfied'
  | 'reopen'
  | 'sign'
  | 'complete'
  | 'topic'
  | 'statement'
  | 'canvass'
  | 'diary'
  | 'visits'
  | 'errand'
  | 'watch'

/** A photo, a video or a recording that somebody has made. */
export interface MediaFile {
  key: string
  type: string
  size: number
  /** Null once the bytes are in storage. */
  bytes: ArrayBuffer | null
  /** A small picture as a data address; empty where this device cannot show the file. */
  preview: string
}

export interface Attachment {
  /** Its Idempotency-Key, and the name of its bytes on this device. */
  key: string
  /** The field of the request that lists it. */
  field: string
  type: string
  /** A small picture for lists, as a data address. */
  preview: string
  /** The file's size. */
  bytes: number
  /** The server's id for the file, once uploaded. */
  mediaId: string | null
}

/** A request in the outbox, which is retried until the server answers. */
export interface Entry {
  /** The storage key, and also the Idempotency-Key unless `requestKey` is set. */
  key: string
  /** A correction's new Idempotency-Key: the server may have executed part of the refused request. */
  requestKey?: string
  /** The versions that have left this device under the present key without an answer: one may have arrived. */
  unanswered?: Version[]
  /** The account that made it. It is never sent for anybody else. */
  owner: string
  kind: Kind
  /** The API path. `{case_id}` is the case that the entry `after` created. */
  path: string
  /** The key of the entry that must arrive first. */
  after: string | null
  body: Record<string, unknown>
  /** The fields of the body that are times by this device's clock, in milliseconds. */
  times: Record<string, number>
  /** The body as first sent, so that retries are identical. */
  sent: Record<string, unknown> | null
  attachments: Attachment[]
  /** The title shown in lists. */
  title: string
  caseId: string | null
  /** When it was put in the outbox, in milliseconds by the device's clock. */
  keptAt: number
  /** When the server confirmed it, by the same clock. */
  arrivedAt?: number
  state: State
  /** The server's refusal; null if the user paused the entry. */
  problem: { code: string; title: string; detail: string } | null
  number: string | null
  /** The system has answered that a life may be in danger. */
  isDanger?: boolean
  /** The kinds of danger that it has found. An anonymous report has no case to read them from. */
  dangerKinds?: CaseView['danger_kinds']
  /** The report has joined its reporter's open case. */
  isRepeat?: boolean
  /** The form it was made with, so that it can be corrected. */
  form: FormSnapshot | null
}

/** A request as it was sent. */
export interface Version {
  path: string
  body: Record<string, unknown>
}

/** A file's bytes. An ArrayBuffer, since WebKit has lost blobs that were kept in IndexedDB. */
export interface Bytes {
  key: string
  bytes: ArrayBuffer
}

/** A form's draft name, page address and content. */
export interface FormSnapshot {
  name: string
  address: string
  /** The fields. Devices have stored them under this name. */
  said: Record<string, unknown>
  /** The attached files, by field. */
  shots: Record<string, MediaFile[]>
}

const putEntry = (entry: Entry): Change => ({ store: 'entries', key: entry.key, value: entry })
/** Writing this change deletes the file, unless a `value` is added. */
const fileRow = ({ key }: { key: string }): Change => ({ store: 'bytes', key })
const valueRow = (name: string, value?: unknown): Change => ({ store: 'facts', key: name, value })

const deleteDraft = (name: string | undefined): Change[] =>
  name ? [valueRow(`draft ${name}`), valueRow(`files ${name}`)] : []

/** Whether unsent work exists only in memory, and would be lost by closing the page. */
export const isAtRisk = computed(() =>
  [...unwritten.values()].some(({ store, key, value }) => {
    if (value === undefined) return false
    if (store === 'facts') return /^(draft|files) /.test(key)
    return store === 'bytes' || (value as Entry).state !== 'arrived'
  }),
)

// Makes the browser ask before leaving.
addEventListener('beforeunload', event => isAtRisk.value && event.preventDefault())

export const allEntries = (): Promise<Entry[]> => all<Entry>('entries')

export const loadEntry = (key: string): Promise<Entry | undefined> => get('entries', key)

/** Change some fields of an entry, and return it as it is then; undefined if it has been deleted. */
export const updateEntry = (key: string, fields: (stored: Entry) => Partial<Entry>): Promise<Entry | undefined> =>
  update<Entry>('entries', key, stored => ({ ...stored, ...fields(stored) }))

export const loadFileBytes = (key: string): Promise<Bytes | undefined> => get('bytes', key)

/** In one transaction, store entries and new files, and delete the draft and the `replaced` entries. */
export const saveEntries = (
  entries: Entry[],
  files: Bytes[],
  draft: string | undefined,
  replaced: Entry[] = [],
): Promise<void> =>
  write([
    ...replaced.map(({ key }) => ({ store: 'entries' as const, key })),
    ...entries.map(putEntry),
    ...files.map(file => ({ ...fileRow(file), value: file })),
    ...deleteDraft(draft),
  ])

/** Note that an entry has arrived, and delete its files. */
export const markArrived = (entry: Entry): Promise<void> => write([putEntry(entry), ...entry.attachments.map(fileRow)])

export const discard = (entries: Entry[]): Promise<void> =>
  write(
    entries.flatMap(({ key, attachments, form }) => [
      { store: 'entries' as const, key },
      ...attachments.map(fileRow),
      // Delete only a correction's draft. The regular one may hold the user's next report.
      ...deleteDraft(form?.name.endsWith(key) ? form.name : undefined),
    ]),
  )

/** Read from the key-value store, which holds the account, reference data, cached responses and drafts. */
export const loadLocal = <T>(name: string): Promise<T | undefined> => get('facts', name)

export const saveLocal = (name: string, value: unknown): Promise<void> => write([valueRow(name, value)])

/** Store a draft's file list, and the bytes of newly added files. */
export const saveDraftFiles = (draft: string, shots: Record<string, MediaFile[]>, added: Bytes[]): Promise<void> =>
  write([
    valueRow(`files ${draft}`, Object.values(shots).some(({ length }) => length) ? shots : undefined),
    ...added.map(file => ({ ...fileRow(file), value: file })),
  ])

/** Return the keys of the key-value store that start with a prefix. */
export const localKeys = async (prefix: string): Promise<string[]> =>
  (await keys('facts')).filter(name => name.startsWith(prefix))

/** Delete outbox entries and stored values, and the files that only they used. */
export async function erase(entries: Entry[], valueKeys: string[]): Promise<void> {
  await write([
    ...entries.map(({ key }) => ({ store: 'entries' as const, key })),
    ...valueKeys.map(name => valueRow(name)),
  ])
  await deleteOrphanedFiles()
}

export async function deleteOrphanedFiles(): Promise<void> {
  // Files move from drafts to entries, so reading in this order misses none that another tab is moving.
  const files = await keys('bytes')
  const drafts = await Promise.all(
    (await localKeys('files ')).map(name => loadLocal<Record<string, MediaFile[]>>(name)),
  )
  const drafted = drafts.flatMap(shots => Object.values(shots ?? {}).flat())
  const needed = new Set(
    [...drafted, ...(await allEntries()).flatMap(({ attachments }) => attachments)].map(({ key }) => key),
  )
  const orphaned = files.filter(key => !needed.has(key))
  if (orphaned.length) await write(orphaned.map(key => fileRow({ key })))
}

import { shallowReactive } from 'vue'

/** `entries` is the outbox, `bytes` holds file contents, and `facts` is a key-value store for everything else. */
export type StoreName = 'entries' | 'bytes' | 'facts'

/** One row to write; without a value it is deleted. */
export interface Change {
  store: StoreName
  key: string
  value?: unknown
}

const STORES: StoreName[] = ['entries', 'bytes', 'facts']

/** Changes that could not be written because storage is full or blocked. They are served from memory and retried. */
export const unwritten = shallowReactive(new Map<string, Change>())

const RETRY_INTERVAL_MS = 10_000

let connection: Promise<IDBDatabase> | undefined

function open(): Promise<IDBDatabase> {
  return (connection ??= new Promise<IDBDatabase>((resolve, reject) => {
    const request = indexedDB.open('qiaotou', 1)
    request.onupgradeneeded = () => {
      request.result.createObjectStore('entries', { keyPath: 'key' })
      request.result.createObjectStore('bytes', { keyPath: 'key' })
      request.result.createObjectStore('facts')
    }
    request.onsuccess = () => {
      // Another tab needs a newer version: close, and open again when asked.
      request.result.onversionchange = request.result.onclose = () => {
        request.result.close()
        connection = undefined
      }
      resolve(request.result)
    }
    request.onerror = () => reject(request.error)
  }).catch(error => {
    connection = undefined
    throw error
  }))
}

/** Begin a transaction. iOS can end a connection without telling the page: then it is opened once more. */
async function begin(mode: IDBTransactionMode): Promise<IDBTransaction> {
  // `strict`: it survives a battery that falls out. Chrome is `relaxed` by default.
  const transaction = async () => (await open()).transaction(STORES, mode, { durability: 'strict' })
  return transaction().catch(() => {
    connection = undefined
    return transaction()
  })
}

async function query<T>(makeRequest: (transaction: IDBTransaction) => IDBRequest<T>): Promise<T | undefined> {
  try {
    const request = makeRequest(await begin('readonly'))
    return await new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result)
      request.onerror = () => reject(request.error)
    })
  } catch {
    // No storage, or none that can be read: what is in memory counts.
    return undefined
  }
}

const changeId = ({ store, key }: Change): string => `${store} ${key}`

export async function get<T>(store: StoreName, key: string): Promise<T | undefined> {
  const buffered = unwritten.get(changeId({ store, key }))
  return buffered
    ? (buffered.value as T | undefined)
    : query(transaction => transaction.objectStore(store).get(key) as IDBRequest<T>)
}

/** Return the keys of all rows. */
export async function keys(store: StoreName): Promise<string[]> {
  const written = (await query(transaction => transaction.objectStore(store).getAllKeys())) ?? []
  const allKeys = new Set(written.map(String))
  for (const change of unwritten.values()) {
    if (change.store !== store) continue
    if (change.value === undefined) allKeys.delete(change.key)
    else allKeys.add(change.key)
  }
  return [...allKeys]
}

/** Return all rows of a store whose rows contain their key. */
export async function all<T extends { key: string }>(store: StoreName): Promise<T[]> {
  const written = (await query(transaction => transaction.objectStore(store).getAll() as IDBRequest<T[]>)) ?? []
  const rowsByKey = new Map(written.map(row => [row.key, row]))
  for (const { store: name, key, value } of unwritten.values()) {
    if (name !== store) continue
    if (value === undefined) rowsByKey.delete(key)
    else rowsByKey.set(key, value as T)
  }
  return [...rowsByKey.values()]
}

let lastWrite: Promise<void> = Promise.resolve()

/** Write changes atomically and in order. If storage fails, they are buffered in `unwritten`. */
export function write(changes: Change[]): Promise<void> {
  const written = lastWrite.then(() => writeOrBuffer(changes))
  lastWrite = written.catch(() => {})
  return written
}

/** Change a row in one transaction, so that no tab undoes what another one has done; return what it is now. */
export async function update<T extends { key: string }>(
  store: Exclude<StoreName, 'facts'>,
  key: string,
  change: (row: T) => T,
): Promise<T | undefined> {
  if (!unwritten.has(changeId({ store, key }))) {
    try {
      return await updateInTransaction(await begin('readwrite'), store, key, change)
    } catch {
      // The storage is full.
    }
  }
  const row = await get<T>(store, key)
  if (!row) return undefined
  const value = change(row)
  await write([{ store, key, value }])
  return value
}

const updateInTransaction = <T>(
  transaction: IDBTransaction,
  store: StoreName,
  key: string,
  change: (row: T) => T,
): Promise<T | undefined> =>
  new Promise((resolve, reject) => {
    const rows = transaction.objectStore(store)
    const request = rows.get(key) as IDBRequest<T | undefined>
    let changed: T | undefined
    request.onsuccess = () => {
      if (request.result === undefined) return
      changed = change(request.result)
      rows.put(changed)
    }
    transaction.oncomplete = () => resolve(changed)
    transaction.onabort = () => reject(transaction.error)
  })

/** Store a value unless its key exists, and return the stored value. Throws if storage fails. */
export async function claim<T>(key: string, value: T): Promise<T> {
  const transaction = await begin('readwrite')
  return new Promise((resolve, reject) => {
    const rows = transaction.objectStore('facts')
    const request = rows.get(key) as IDBRequest<T | undefined>
    request.onsuccess = () => request.result === undefined && rows.put(value, key)
    transaction.oncomplete = () => resolve(request.result ?? value)
    transaction.onabort = () => reject(transaction.error)
  })
}

let lastRetryAt = 0

async function writeOrBuffer(changes: Change[]): Promise<void> {
  if (!(await tryWrite(changes))) {
    for (const change of changes) unwritten.set(changeId(change), change)
    return
  }
  for (const change of changes) unwritten.delete(changeId(change))
  // Retries are throttled, because each one copies any buffered video.
  if (!unwritten.size || performance.now() - lastRetryAt < RETRY_INTERVAL_MS) return
  lastRetryAt = performance.now()
  if (await tryWrite([...unwritten.values()])) unwritten.clear()
}

/** Return whether the write succeeded. Throws only if a value cannot be cloned. */
async function tryWrite(changes: Change[]): Promise<boolean> {
  try {
    await commit(await begin('readwrite'), changes)
    return true
  } catch (error) {
    if ((error as Error | null)?.name === 'DataCloneError') throw error
    return false
  }
}

const commit = (transaction: IDBTransaction, changes: Change[]): Promise<void> =>
  new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve()
    transaction.onabort = () => reject(transaction.error)
    try {
      for (const { store, key, value } of changes) {
        const rows = transaction.objectStore(store)
        if (value === undefined) rows.delete(key)
        else if (store === 'facts') rows.put(value, key)
        else rows.put(value)
      }
    } catch (error) {
      transaction.abort()
      reject(error)
    }
  })

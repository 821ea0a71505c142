import { shallowReactive } from 'vue'

export type Name = 'entries' | 'bytes' | 'facts'

/** One row to write; without a value it is deleted. */
export interface Change {
  store: Name
  key: string
  value?: unknown
}

const NAMES: Name[] = ['entries', 'bytes', 'facts']

/**
 * What this device did not take: its storage is full, or the browser allows none. It works from memory until the page is
 * closed, and is written as soon as there is room.
 */
export const unwritten = shallowReactive(new Map<string, Change>())

const TRIED_AGAIN_AFTER_MS = 10_000

let opened: Promise<IDBDatabase> | undefined

function open(): Promise<IDBDatabase> {
  return (opened ??= new Promise<IDBDatabase>((resolve, reject) => {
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
        opened = undefined
      }
      resolve(request.result)
    }
    request.onerror = () => reject(request.error)
  }).catch(error => {
    opened = undefined
    throw error
  }))
}

/** Begin a transaction. iOS can end a connection without telling the page: then it is opened once more. */
async function begin(mode: IDBTransactionMode): Promise<IDBTransaction> {
  // `strict`: it survives a battery that falls out. Chrome is `relaxed` by default.
  const transaction = async () => (await open()).transaction(NAMES, mode, { durability: 'strict' })
  return transaction().catch(() => {
    opened = undefined
    return transaction()
  })
}

async function ask<T>(act: (transaction: IDBTransaction) => IDBRequest<T>): Promise<T | undefined> {
  try {
    const request = act(await begin('readonly'))
    return await new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result)
      request.onerror = () => reject(request.error)
    })
  } catch {
    // No storage, or none that can be read: what is in memory counts.
    return undefined
  }
}

const nameOf = ({ store, key }: Change): string => `${store} ${key}`

export async function get<T>(store: Name, key: string): Promise<T | undefined> {
  const newer = unwritten.get(nameOf({ store, key }))
  return newer
    ? (newer.value as T | undefined)
    : ask(transaction => transaction.objectStore(store).get(key) as IDBRequest<T>)
}

/** Return the keys of all rows. */
export async function keys(store: Name): Promise<string[]> {
  const written = (await ask(transaction => transaction.objectStore(store).getAllKeys())) ?? []
  const found = new Set(written.map(String))
  for (const change of unwritten.values()) {
    if (change.store !== store) continue
    if (change.value === undefined) found.delete(change.key)
    else found.add(change.key)
  }
  return [...found]
}

/** Return all rows that have their key in them. */
export async function all<T extends { key: string }>(store: Name): Promise<T[]> {
  const written = (await ask(transaction => transaction.objectStore(store).getAll() as IDBRequest<T[]>)) ?? []
  const found = new Map(written.map(row => [row.key, row]))
  for (const { store: name, key, value } of unwritten.values()) {
    if (name !== store) continue
    if (value === undefined) found.delete(key)
    else found.set(key, value as T)
  }
  return [...found.values()]
}

let turn: Promise<void> = Promise.resolve()

/** Make all changes or none: afterwards they are on the disk, or else `unwritten`. */
export function write(changes: Change[]): Promise<void> {
  const written = turn.then(() => writeOrRemember(changes))
  turn = written.catch(() => {})
  return written
}

/** Change a row in one transaction, so that no tab undoes what another one has done; return what it is now. */
export async function update<T extends { key: string }>(
  store: Exclude<Name, 'facts'>,
  key: string,
  change: (row: T) => T,
): Promise<T | undefined> {
  if (!unwritten.has(nameOf({ store, key }))) {
    try {
      return await updateNow(await begin('readwrite'), store, key, change)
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

const updateNow = <T>(
  transaction: IDBTransaction,
  store: Name,
  key: string,
  change: (row: T) => T,
): Promise<T | undefined> =>
  new Promise((resolve, reject) => {
    const rows = transaction.objectStore(store)
    const found = rows.get(key) as IDBRequest<T | undefined>
    let changed: T | undefined
    found.onsuccess = () => {
      if (found.result === undefined) return
      changed = change(found.result)
      rows.put(changed)
    }
    transaction.oncomplete = () => resolve(changed)
    transaction.onabort = () => reject(transaction.error)
  })

/** Write a fact unless there is one; return what is there now. Throws if this device does not take it. */
export async function claim<T>(key: string, value: T): Promise<T> {
  const transaction = await begin('readwrite')
  return new Promise((resolve, reject) => {
    const rows = transaction.objectStore('facts')
    const found = rows.get(key) as IDBRequest<T | undefined>
    found.onsuccess = () => found.result === undefined && rows.put(value, key)
    transaction.oncomplete = () => resolve(found.result ?? value)
    transaction.onabort = () => reject(transaction.error)
  })
}

let triedAt = 0

async function writeOrRemember(changes: Change[]): Promise<void> {
  if (!(await isWritten(changes))) {
    for (const change of changes) unwritten.set(nameOf(change), change)
    return
  }
  for (const change of changes) unwritten.delete(nameOf(change))
  // Not each time: a video is copied for every attempt.
  if (!unwritten.size || performance.now() - triedAt < TRIED_AGAIN_AFTER_MS) return
  triedAt = performance.now()
  if (await isWritten([...unwritten.values()])) unwritten.clear()
}

/** Return whether the device has taken the changes. Throws what is wrong with the changes themselves. */
async function isWritten(changes: Change[]): Promise<boolean> {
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

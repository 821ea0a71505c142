import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { t } from './words'

/** The scan of each slip, by the number that was stamped on it. */
export type Scans = ReadonlyMap<number, File>

const LAST_NUMBER = /(\d+)\D*$/

/** Return the files by the number at the end of their names. Throws: Error with what is wrong with them. */
export function numbered(files: Iterable<File>): Scans {
  const scans = new Map<number, File>()
  for (const file of files) {
    const number = Number(LAST_NUMBER.exec(file.name.replace(/\.\w+$/, ''))?.[1])
    if (!number) throw new Error(t.scansUnnumbered(file.name))
    if (scans.has(number)) throw new Error(t.scansTwice(number))
    scans.set(number, file)
  }
  return scans
}

/** `crypto.subtle` exists over TLS alone. */
export const hashOf = async (scan: File): Promise<string> =>
  bytesToHex(sha256(new Uint8Array(await scan.arrayBuffer())))

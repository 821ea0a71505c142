import { foldWidth } from '../../lib/folding'

const CHINESE_NAME_THEN_ADDRESS = /^([\p{Script=Han}·]{2,})[\s,，]+(\S.*)$/u
const NAME_THEN_NUMBER = /^(\D+?)[\s,，]*(\d.*)$/
/** A phone or an identity number, which the server looks up together with the name. No address has so many digits. */
const LONG_NUMBER = /\+?(?:\d[\s-]?){11,}/

export const withoutLongNumber = (query: string): string => foldWidth(query).replace(LONG_NUMBER, '').trim()

/** Split a query such as `朱春生 11号楼` into a name and an optional address. */
export function splitNameAndAddress(query: string): { name: string; address?: string } {
  const text = foldWidth(query).trim()
  const [, name, address] = CHINESE_NAME_THEN_ADDRESS.exec(text) ?? NAME_THEN_NUMBER.exec(text) ?? []
  if (!name || !address || LONG_NUMBER.test(text)) return { name: query.trim() }
  return { name, address }
}

/** Return whether a query is an address alone, such as `11-5-402`. */
export const isAddress = (query: string): boolean =>
  /^\s*\d/.test(foldWidth(query)) && !LONG_NUMBER.test(foldWidth(query))

const AFTER_A_CHINESE_NAME = /^([\p{Script=Han}·]{2,})[\s,，]+(\S.*)$/u
const FROM_A_NUMBER = /^(\D+?)[\s,，]*(\d.*)$/

/** Return the name in `朱春生 11号楼`, and the address if one follows it. */
export function nameAndAddress(typed: string): { name: string; address?: string } {
  const text = typed.normalize('NFKC').trim()
  const [, name, address] = AFTER_A_CHINESE_NAME.exec(text) ?? FROM_A_NUMBER.exec(text) ?? []
  return name && address ? { name, address } : { name: typed.trim() }
}

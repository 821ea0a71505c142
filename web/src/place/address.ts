/** The words for a building are all alike, and that for a flat may be left out. */
const plain = (address: string): string =>
  address
    .normalize('NFKC')
    .toLowerCase()
    .replace(/(\d)室/g, '$1')
    .replace(/(\d)(号楼|栋|幢)/g, '$1b')

/**
 * Return whether an address is what somebody has typed in short: `2-3-301`, `2 3 301` and `2号楼301` all find
 * 四矿小区2号楼3单元301. Numbers count whole and in their order; the last one may be unfinished.
 */
export function isAddress(name: string, typed: string): boolean {
  const parts = plain(typed).match(/\d+|\p{L}+/gu) ?? []
  let rest = plain(name)
  return (
    parts.length > 0 &&
    parts.every((part, at) => {
      const number = `(^|\\D)${part}${at < parts.length - 1 ? '(?!\\d)' : ''}`
      const found = new RegExp(/\d/.test(part) ? number : part).exec(rest)
      if (found) rest = rest.slice(found.index + found[0].length)
      return !!found
    })
  )
}

import DIGITS from './digits.json'

/** Matches the Chinese number of a building, doorway or grid, but not one in a name such as 四矿. */
const NUMERAL = /(?:([一二三四五六七八九]?)(十))?([一二三四五六七八九]?)(?=[号栋幢#]|单元|网格)/g

/** Convert a match of `NUMERAL`: 二十三 arrives as 二, 十 and 三, and becomes 23. */
function toDigits(numeral: string, tens = '', ten = '', ones = ''): string {
  const valueOf = (digit: string) => (digit ? DIGITS.indexOf(digit) + 1 : 0)
  return numeral && String((ten ? valueOf(tens) || 1 : 0) * 10 + valueOf(ones))
}

/** Convert numerals to digits and every word for a building to `#`, and drop 第 and 室. */
const normalizeAddress = (address: string): string =>
  address
    .normalize('NFKC')
    .toLowerCase()
    .replace(NUMERAL, toDigits)
    .replace(/第(\d)/g, '$1')
    .replace(/0*(\d+)号?(?=网格)/g, '$1')
    .replace(/(\d)室/g, '$1')
    .replace(/(\d)[号栋幢#]楼?/g, '$1#')

/**
 * Return whether an address is what somebody has typed in short: `2-3-301`, `2 3 301` and `2号楼301` all find
 * 四矿小区2号楼3单元301. Numbers count whole and in their order; the last one may be unfinished.
 * Buildings and grids are found however their numbers are spelt: 三栋 and 3# find 3号楼, 第1网格 finds 第一网格.
 */
export function matchesAddress(name: string, typed: string): boolean {
  const parts = normalizeAddress(typed).match(/\d+#?|\p{L}+/gu) ?? []
  let rest = normalizeAddress(name)
  return (
    parts.length > 0 &&
    parts.every((part, at) => {
      const isWhole = at < parts.length - 1 && !part.endsWith('#')
      const numberPattern = `(^|\\D)${part}${isWhole ? '(?!\\d)' : ''}`
      const match = new RegExp(/\d/.test(part) ? numberPattern : part).exec(rest)
      if (match) rest = rest.slice(match.index + match[0].length)
      return !!match
    })
  )
}

/** Return whether typed text matches a building or grid, even in a longer address: `1-1-102` finds 1号楼. */
export const matchesBuilding = (name: string, typed: string): boolean =>
  matchesAddress(name, typed) || matchesAddress(name, normalizeAddress(typed).replace(/(\d)(#|[-—\s]+(?=\d)).*/, '$1#'))

/** Return the numbers of the buildings in a text. */
export const buildingNumbers = (text: string): string[] =>
  (text.normalize('NFKC').match(/(\d+|[一二三四五六七八九十]+)(号楼|[栋幢#])/g) ?? []).map(normalizeAddress)

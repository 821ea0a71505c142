/** Return a case's whole number as it is stored, however it was spaced; empty for anything else. */
export function wholeNumber(typed: string): string {
  const bare = typed.normalize('NFKC').replace(/[\s\p{Pd}]/gu, '')
  return /^(\w+)(20\d{6})(\d{6})$/.exec(bare)?.slice(1).join('-') ?? ''
}

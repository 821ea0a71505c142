/** Normalise a full case number, ignoring spaces and dashes. Return '' for any other text. */
export function parseCaseNumber(text: string): string {
  const compact = text.normalize('NFKC').replace(/[\s\p{Pd}]/gu, '')
  return /^(\w+)(20\d{6})(\d{6})$/.exec(compact)?.slice(1).join('-') ?? ''
}

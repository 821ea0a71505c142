export interface Piece {
  text: string
  isMatch: boolean
}

/** Split a text at the words that a search found, whatever their case and width. Words that touch become one piece. */
export function splitAtMatches(text: string, words: readonly string[]): Piece[] {
  const characters = Array.from(text)
  const normalized = characters.map(each => each.normalize('NFKC').toLowerCase())
  const longest = Math.max(0, ...words.map(word => word.length))
  const pieces: Piece[] = []
  let matchEnd = 0 // Exclusive.
  characters.forEach((character, at) => {
    const rest = normalized.slice(at, at + longest).join('')
    for (const word of words) if (rest.startsWith(word)) matchEnd = Math.max(matchEnd, at + Array.from(word).length)
    const last = pieces[pieces.length - 1]
    const isMatch = at < matchEnd
    if (last?.isMatch === isMatch) last.text += character
    else pieces.push({ text: character, isMatch })
  })
  return pieces
}

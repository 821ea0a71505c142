export interface Piece {
  text: string
  isMatch: boolean
}

/** Split a text at the words that a search found, whatever their case and width. Words that touch become one piece. */
export function splitAtMatches(text: string, words: readonly string[]): Piece[] {
  const characters = Array.from(text)
  const plain = characters.map(each => each.normalize('NFKC').toLowerCase())
  const pieces: Piece[] = []
  let end = 0
  characters.forEach((character, at) => {
    const rest = plain.slice(at).join('')
    for (const word of words) if (rest.startsWith(word)) end = Math.max(end, at + Array.from(word).length)
    const [last, isMatch] = [pieces[pieces.length - 1], at < end]
    if (last?.isMatch === isMatch) last.text += character
    else pieces.push({ text: character, isMatch })
  })
  return pieces
}

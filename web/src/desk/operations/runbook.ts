/** The part of Markdown that the runbook is written in. */
export interface Block {
  kind: 'h1' | 'h2' | 'p' | 'ul' | 'ol'
  /** The lines of a list, or one text. */
  lines: Piece[][]
}

export interface Piece {
  text: string
  kind?: 'strong' | 'code' | 'link'
  /** The page of the runbook that a link leads to; other documents are in the folder `docs`. */
  page?: string | undefined
}

const STARTS: readonly [Block['kind'], RegExp][] = [
  ['h1', /^# /],
  ['h2', /^## /],
  ['ul', /^- /],
  ['ol', /^\d+\. /],
]
const MARKED = /\*\*(.+?)\*\*|`(.+?)`|\[(.+?)\]\((.+?)\)/g

/** Read a page. Lines that begin with a space, or follow a text, continue what is before them. */
export function blocksOf(markdown: string): Block[] {
  const texts: { kind: Block['kind']; lines: string[] }[] = []
  let isOpen = false
  for (const line of markdown.split('\n')) {
    const [kind, start] = STARTS.find(([, begins]) => begins.test(line)) ?? ['p', /^/]
    const last = texts[texts.length - 1]
    if (!line.trim()) isOpen = false
    else if (kind === 'p' && isOpen && last) last.lines.push(`${last.lines.pop()} ${line.trim()}`)
    else {
      const text = line.replace(start, '').trim()
      if (last?.kind === kind && (kind === 'ul' || kind === 'ol')) last.lines.push(text)
      else texts.push({ kind, lines: [text] })
      isOpen = kind !== 'h1' && kind !== 'h2'
    }
  }
  return texts.map(({ kind, lines }) => ({ kind, lines: lines.map(piecesOf) }))
}

function piecesOf(text: string): Piece[] {
  const pieces: Piece[] = []
  let at = 0
  for (const found of text.matchAll(MARKED)) {
    const [all, strong, code, link, target] = found
    pieces.push({ text: text.slice(at, found.index) })
    if (strong) pieces.push({ text: strong, kind: 'strong' })
    else if (code) pieces.push({ text: code, kind: 'code' })
    else pieces.push({ text: link!, kind: 'link', page: /^([\w-]+)\.md/.exec(target!)?.[1] })
    at = found.index + all.length
  }
  return [...pieces, { text: text.slice(at) }].filter(({ text: shown }) => shown)
}

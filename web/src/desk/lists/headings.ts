/** Reads the heading row of a bureau's form. A doubtful heading stays unmatched: a wrong value is worse than none. */
import { sourceLabels, type Column, type Source } from './columns'
import patterns from './headings.json'

const OTHER_PERSON = new RegExp(patterns.otherPeople)
const OTHER_ADDRESS = new RegExp(patterns.otherAddress)
const RESIDENT = new RegExp(patterns.resident)
/** What a form may ask about a guardian or a contact too. */
const PERSONAL: readonly string[] = [
  'sex',
  'age',
  'birthday',
  'birth_month',
  'id_kind',
  'id_number',
  'phone',
  'household',
  'address',
]
/** A spreadsheet quotes a cell that contains a line break. */
const CELL = new RegExp(String.raw`(?:"((?:[^"]|"")*)"|([^\t\n]*))(\t|\n|$)`, 'g')

function splitRows(text: string): string[][] {
  const rows: string[][] = [[]]
  for (const [, quoted, plain = '', end] of text.matchAll(CELL)) {
    rows[rows.length - 1]!.push((quoted?.replace(/""/g, '"') ?? plain).trim())
    if (!end) break
    if (end === '\n') rows.push([])
  }
  return rows
}

function splitHeadings(text: string): string[] {
  if (!text.includes('\t')) {
    const separator = [/\n/, /[,\uff0c\u3001;\uff1b|]/].find(each => each.test(text.trim())) ?? /\s+/
    return text.split(separator).flatMap(each => each.trim() || [])
  }
  // A title or sample rows may have been copied too.
  const countKnown = (row: string[]) => row.filter(findSource).length
  const row = splitRows(text).reduce((best, each) => (countKnown(each) > countKnown(best) ? each : best))
  while (row[row.length - 1] === '') row.pop()
  return row
}

const simplify = (heading: string): string =>
  heading
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\(.*?\)/gs, remark => (OTHER_PERSON.test(remark) || OTHER_ADDRESS.test(remark) ? remark : ''))
    .replace(/[\s*:./\u3001]/g, '')

function findSource(heading: string): Source | '' {
  const text = simplify(heading)
  const labels = sourceLabels()
  const matches = (source: Source) =>
    new RegExp(`^(${patterns.sources[source]})$`).test(text) || simplify(labels[source]) === text
  return (Object.keys(labels) as Source[]).find(matches) ?? ''
}

/** Return what comes close to a heading without meaning the same. The user decides. */
export function suggestSource(heading: string): Source | '' {
  const found = Object.entries(patterns.suggestions).find(([, pattern]) => new RegExp(pattern).test(simplify(heading)))
  return found ? (found[0] as Source) : ''
}

/** Return a column for each pasted heading. */
export function parseHeadings(text: string): Column[] {
  const columns: Column[] = []
  // Columns that follow another person's are that person's, until a heading names the resident again.
  let subject: 'resident' | 'contact' | 'other' = 'resident'
  for (const heading of splitHeadings(text.replace(/\r/g, ''))) {
    let source = findSource(heading)
    const isFirstName = source === 'name' && !columns.some(each => each.source === 'name')
    if (source.startsWith('emergency_')) subject = 'contact'
    else if (OTHER_PERSON.test(simplify(heading))) subject = 'other'
    else if (isFirstName || (source && RESIDENT.test(simplify(heading)))) subject = 'resident'
    if (subject === 'contact' && source === 'phone') source = 'emergency_phone'
    else if (subject !== 'resident' && PERSONAL.includes(source)) source = ''
    columns.push({ heading, source: columns.some(each => each.source === source) ? '' : source })
  }
  return columns
}

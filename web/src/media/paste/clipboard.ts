/** Reads the words and files of a paste. */

export interface Pasted {
  text: string
  files: File[]
  /** The number of pictures in the HTML. Those that it only points to cannot be read, and are not among `files`. */
  pictures: number
}

/** Word, Excel and WPS add a picture of the copied words. */
const OFFICE_MARK = 'urn:schemas-microsoft-com:office'
const FOLDER = /^(?:file:|[a-z]:|(?=[\\/])).*[\\/]/i
const EMBEDDED_PICTURE = /^data:(image\/[\w+.-]+);base64,([\w+/=\s]+)$/

function decodePicture(source: string): File | null {
  const [, type, base64] = EMBEDDED_PICTURE.exec(source) ?? []
  try {
    return type ? new File([Uint8Array.from(atob(base64!), each => each.charCodeAt(0))], 'pasted', { type }) : null
  } catch {
    return null
  }
}

export function readClipboard(data: DataTransfer): Pasted {
  const html = data.getData('text/html')
  // A parsed document runs nothing and loads nothing.
  const { body } = new DOMParser().parseFromString(html.replace(/<br\b[^>]*>|<\/(p|div)>/gi, '$&\n'), 'text/html')
  const text = data.getData('text/plain') || body.textContent.trim()
  const files = html.includes(OFFICE_MARK) && text.trim() ? [] : [...data.files]
  const sources = [...body.querySelectorAll('img')].map(picture => picture.getAttribute('src') ?? '')
  const embedded = files.length ? [] : sources.flatMap(source => decodePicture(source) ?? [])
  // A copied file brings its name or its path as text.
  const isOnlyFileNames = text
    .split(/[\r\n]+/)
    .every(line => !line || files.some(({ name }) => name === line.replace(FOLDER, '')))
  return { text: isOnlyFileNames ? '' : text, files: [...files, ...embedded], pictures: sources.length }
}

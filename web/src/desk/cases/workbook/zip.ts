// A ZIP archive, written in parts so that a large file is never in memory as one string.

const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1
  return crc
})
const [STORED, DEFLATED] = [0, 8]
const VERSION = 20
/** 1 January 1980, the first day that the format knows. */
const DATE = 0x21
const FILE_HEADER_SIGNATURE = 0x04034b50
const DIRECTORY_ENTRY_SIGNATURE = 0x02014b50
const DIRECTORY_END_SIGNATURE = 0x06054b50
const utf8 = new TextEncoder()

/** Create a streaming compressor. Older browsers store the bytes uncompressed. */
function createCompressor(): { method: number; write(bytes: Uint8Array<ArrayBuffer>): void; end(): Promise<Blob> } {
  const Compression = Reflect.get(globalThis, 'CompressionStream') as typeof CompressionStream | undefined
  if (!Compression) {
    const parts: Blob[] = []
    return {
      method: STORED,
      write: bytes => parts.push(new Blob([bytes])),
      end: () => Promise.resolve(new Blob(parts)),
    }
  }
  const { readable, writable } = new Compression('deflate')
  const [writer, zlib] = [writable.getWriter(), new Response(readable).blob()]
  return {
    method: DEFLATED,
    write: bytes => void writer.write(bytes),
    // ZIP has neither the header nor the checksum of zlib.
    end: () => writer.close().then(async () => (await zlib).slice(2, -4)),
  }
}

/** One file of an archive. */
export class ZipEntry {
  readonly compressor = createCompressor()
  size = 0
  crc = 0

  constructor(
    readonly name: string,
    text: string,
  ) {
    this.append(text)
  }

  append(text: string): void {
    const bytes = utf8.encode(text)
    let crc = ~this.crc
    for (let at = 0; at < bytes.length; at++) crc = CRC_TABLE[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8)
    this.crc = ~crc >>> 0
    this.size += bytes.length
    this.compressor.write(bytes)
  }
}

const uint16 = (value: number): number[] => [value & 0xff, (value >>> 8) & 0xff]
const uint32 = (value: number): number[] => [...uint16(value), ...uint16(value >>> 16)]
const concatBytes = (...all: number[][]) => Uint8Array.from(all.flat())

/** Return the archive of some files. */
export async function zip(entries: readonly ZipEntry[], type: string): Promise<Blob> {
  const [files, directory]: [Blob[], Blob[]] = [[], []]
  for (const { name, compressor, size, crc } of entries) {
    const { method } = compressor
    const data = await compressor.end()
    const sizes = [crc, data.size, size].flatMap(uint32)
    // In both headers: version, flags, method, time, date; checksum and sizes; lengths of name and extra field.
    const common = [...[VERSION, 0, method, 0, DATE].flatMap(uint16), ...sizes, ...[name.length, 0].flatMap(uint16)]
    // Comment length, disk, internal and external attributes, and the file's offset.
    const directoryFields = [...[0, 0, 0].flatMap(uint16), ...[0, new Blob(files).size].flatMap(uint32)]
    directory.push(
      new Blob([concatBytes(uint32(DIRECTORY_ENTRY_SIGNATURE), uint16(VERSION), common, directoryFields), name]),
    )
    files.push(new Blob([concatBytes(uint32(FILE_HEADER_SIGNATURE), common), name, data]))
  }
  const counts = [0, 0, entries.length, entries.length].flatMap(uint16)
  const end = concatBytes(
    uint32(DIRECTORY_END_SIGNATURE),
    counts,
    uint32(new Blob(directory).size),
    uint32(new Blob(files).size),
    uint16(0),
  )
  return new Blob([...files, ...directory, end], { type })
}

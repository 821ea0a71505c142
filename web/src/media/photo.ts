import { uuid } from '../lib/uuid'
import type { MediaFile } from '../storage/store'
import { filesInProgress } from './progress'

/** Others are shown nothing larger, so nothing larger need cross a weak network. */
const LONGER_SIDE = 1600
/** The width of a long screenshot whose text can be read. */
const SHORTER_SIDE = 800
const LONGEST_SIDE = 16_000
const PREVIEW_SIDE = 160
const PATIENCE_MS = 30_000

/** Make a file ready to be kept and sent. Of one that the system would refuse, return the reason instead. */
export async function prepare(file: File, takesPdf = false): Promise<MediaFile | string> {
  filesInProgress.value++
  try {
    const shot = await (file.type.startsWith('video/') ? film(file) : shrink(file))
    if (shot.preview) return shot
    // If the check cannot be fetched, the file is kept, and the system decides.
    const check = await import('./wrongFile/wrongFile').catch(() => null)
    return (await check?.refusalOf(file, takesPdf)) || shot
  } finally {
    filesInProgress.value--
  }
}

/** Make a photo small, and leave in it where and when it was taken. */
async function shrink(file: File): Promise<MediaFile> {
  const address = URL.createObjectURL(file)
  try {
    const picture = new Image()
    picture.src = address
    await picture.decode()
    const size = [picture.naturalWidth, picture.naturalHeight] as const
    const [small, preview] = [
      await paint(picture, size, longerSideOf(...size)),
      await paint(picture, size, PREVIEW_SIDE),
    ]
    const exif = exifOf(await file.slice(0, 128 * 1024).arrayBuffer())
    const bytes = await (exif ? withExif(small, exif) : small).arrayBuffer()
    return { key: uuid(), type: 'image/jpeg', size: bytes.byteLength, bytes, preview: await addressOf(preview) }
  } catch {
    // An iPhone's HEIC is shown by no other browser: the system converts it.
    return {
      key: uuid(),
      type: file.type || 'image/heic',
      size: file.size,
      bytes: await file.arrayBuffer(),
      preview: '',
    }
  } finally {
    URL.revokeObjectURL(address)
  }
}

/** Fetch a picture and return it reduced, as a data address. Throws if it does not come. */
export async function reduce(address: string, longerSide: number): Promise<string> {
  const picture = new Image()
  picture.src = address
  await Promise.race([picture.decode(), new Promise((_, reject) => setTimeout(reject, PATIENCE_MS))])
  return addressOf(await paint(picture, [picture.naturalWidth, picture.naturalHeight], longerSide))
}

const longerSideOf = (width: number, height: number): number =>
  Math.min(LONGEST_SIDE, Math.max(LONGER_SIDE, (SHORTER_SIDE * Math.max(width, height)) / Math.min(width, height)))

async function film(file: File): Promise<MediaFile> {
  const bytes = await file.arrayBuffer()
  return { key: uuid(), type: file.type, size: file.size, bytes, preview: await firstPictureOf(file).catch(() => '') }
}

async function firstPictureOf(file: File): Promise<string> {
  const video = document.createElement('video')
  video.muted = video.playsInline = true
  video.src = URL.createObjectURL(file)
  try {
    await new Promise((resolve, reject) => {
      video.onseeked = resolve
      video.onerror = reject
      video.onloadedmetadata = () => (video.currentTime = Math.min(0.1, video.duration / 2))
      setTimeout(reject, 3000)
    })
    return await addressOf(await paint(video, [video.videoWidth, video.videoHeight], PREVIEW_SIDE))
  } finally {
    URL.revokeObjectURL(video.src)
  }
}

async function paint(
  picture: CanvasImageSource,
  [width, height]: readonly [number, number],
  longerSide: number,
): Promise<Blob> {
  const scale = Math.min(1, longerSide / Math.max(width, height))
  const canvas = document.createElement('canvas')
  canvas.width = Math.round(width * scale)
  canvas.height = Math.round(height * scale)
  const drawing = canvas.getContext('2d')!
  // What is transparent would be black in a JPEG.
  drawing.fillStyle = '#fff'
  drawing.fillRect(0, 0, canvas.width, canvas.height)
  drawing.drawImage(picture, 0, 0, canvas.width, canvas.height)
  const painted = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve, 'image/jpeg', 0.82))
  // Old phones keep a canvas's memory until it is small.
  canvas.width = canvas.height = 0
  if (!painted) throw new Error('the picture could not be drawn')
  return painted
}

const addressOf = (blob: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(reader.result as string)
    reader.onerror = () => reject(reader.error)
    reader.readAsDataURL(blob)
  })

/** Return the APP1 segment of a JPEG, upright: the browser has turned the picture already. */
function exifOf(head: ArrayBuffer): Uint8Array<ArrayBuffer> | null {
  const view = new DataView(head)
  if (view.byteLength < 4 || view.getUint16(0) !== 0xffd8) return null
  for (let at = 2; at + 10 <= view.byteLength; at += 2 + view.getUint16(at + 2)) {
    const marker = view.getUint16(at)
    if (marker === 0xffda || marker >> 8 !== 0xff) return null
    if (marker !== 0xffe1 || view.getUint32(at + 4) !== 0x45786966) continue
    const segment = head.slice(at, at + 2 + view.getUint16(at + 2))
    setUpright(new DataView(segment, 10))
    return new Uint8Array(segment)
  }
  return null
}

function setUpright(tiff: DataView): void {
  const little = tiff.getUint16(0) === 0x4949
  const directory = tiff.getUint32(4, little)
  for (let entry = 0; entry < tiff.getUint16(directory, little); entry++) {
    const at = directory + 2 + 12 * entry
    if (tiff.getUint16(at, little) === 0x0112) tiff.setUint16(at + 8, 1, little)
  }
}

const withExif = (jpeg: Blob, exif: Uint8Array<ArrayBuffer>): Blob =>
  new Blob([jpeg.slice(0, 2), exif, jpeg.slice(2)], { type: 'image/jpeg' })

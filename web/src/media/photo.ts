import { uuid } from '../lib/uuid'
import type { MediaFile } from '../storage/store'
import { filesInProgress } from './progress'

/** The server shows nothing larger, so a larger upload would waste bandwidth. */
const USUAL_LONGER_SIDE = 1600
/** Long screenshots keep this width, so that their text stays legible. */
const MIN_SHORTER_SIDE = 800
const MAX_LONGER_SIDE = 16_000
const PREVIEW_SIDE = 160
const DOWNLOAD_TIMEOUT_MS = 30_000
const FRAME_TIMEOUT_MS = 3000
const JPEG_QUALITY = 0.82
const EXIF_SEARCH_BYTES = 128 * 1024

// Values defined by the JPEG and EXIF formats.
const START_OF_IMAGE = 0xffd8
const START_OF_SCAN = 0xffda
const APP1_MARKER = 0xffe1
const EXIF_SIGNATURE = 0x45786966
const LITTLE_ENDIAN_MARK = 0x4949
const ORIENTATION_TAG = 0x0112
const UPRIGHT = 1

/** Prepare a file for upload, or return why the server would refuse it. */
export async function prepareUpload(file: File, takesDocuments = false): Promise<MediaFile | string> {
  filesInProgress.value++
  try {
    const media = await (file.type.startsWith('video/') ? prepareVideo(file) : preparePhoto(file))
    if (media.preview) return media
    // If the check cannot be fetched, the file is kept, and the server decides.
    const check = await import('./wrongFile/wrongFile').catch(() => null)
    return (await check?.checkFileType(file, takesDocuments)) || media
  } finally {
    filesInProgress.value--
  }
}

/** Downscale a photo, keeping its EXIF position and time. */
async function preparePhoto(file: File): Promise<MediaFile> {
  const url = URL.createObjectURL(file)
  try {
    const picture = new Image()
    picture.src = url
    await picture.decode()
    const size = [picture.naturalWidth, picture.naturalHeight] as const
    const small = await toJpeg(picture, size, targetLongerSide(...size))
    const preview = await toJpeg(picture, size, PREVIEW_SIDE)
    const exif = extractExif(await file.slice(0, EXIF_SEARCH_BYTES).arrayBuffer())
    const bytes = await (exif ? withExif(small, exif) : small).arrayBuffer()
    return { key: uuid(), type: 'image/jpeg', size: bytes.byteLength, bytes, preview: await toDataUrl(preview) }
  } catch {
    // An iPhone's HEIC is shown by no other browser: the server converts it.
    return {
      key: uuid(),
      type: file.type || 'image/heic',
      size: file.size,
      bytes: await file.arrayBuffer(),
      preview: '',
    }
  } finally {
    URL.revokeObjectURL(url)
  }
}

/** Download a picture and return it downscaled, as a data URL. Throws on failure or timeout. */
export async function fetchResized(url: string, longerSide: number): Promise<string> {
  const picture = new Image()
  picture.src = url
  await Promise.race([picture.decode(), new Promise((_, reject) => setTimeout(reject, DOWNLOAD_TIMEOUT_MS))])
  return toDataUrl(await toJpeg(picture, [picture.naturalWidth, picture.naturalHeight], longerSide))
}

function targetLongerSide(width: number, height: number): number {
  const legibleLength = (MIN_SHORTER_SIDE * Math.max(width, height)) / Math.min(width, height)
  return Math.min(MAX_LONGER_SIDE, Math.max(USUAL_LONGER_SIDE, legibleLength))
}

async function prepareVideo(file: File): Promise<MediaFile> {
  const bytes = await file.arrayBuffer()
  return {
    key: uuid(),
    type: file.type,
    size: file.size,
    bytes,
    preview: await captureFirstFrame(file).catch(() => ''),
  }
}

async function captureFirstFrame(file: File): Promise<string> {
  const video = document.createElement('video')
  video.muted = video.playsInline = true
  video.src = URL.createObjectURL(file)
  try {
    await new Promise((resolve, reject) => {
      video.onseeked = resolve
      video.onerror = reject
      video.onloadedmetadata = () => (video.currentTime = Math.min(0.1, video.duration / 2))
      setTimeout(reject, FRAME_TIMEOUT_MS)
    })
    return await toDataUrl(await toJpeg(video, [video.videoWidth, video.videoHeight], PREVIEW_SIDE))
  } finally {
    URL.revokeObjectURL(video.src)
  }
}

async function toJpeg(
  picture: CanvasImageSource,
  [width, height]: readonly [number, number],
  longerSide: number,
): Promise<Blob> {
  const scale = Math.min(1, longerSide / Math.max(width, height))
  const canvas = document.createElement('canvas')
  canvas.width = Math.round(width * scale)
  canvas.height = Math.round(height * scale)
  const context = canvas.getContext('2d')!
  // What is transparent would be black in a JPEG.
  context.fillStyle = '#fff'
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.drawImage(picture, 0, 0, canvas.width, canvas.height)
  const jpeg = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve, 'image/jpeg', JPEG_QUALITY))
  // Old phones keep a canvas's memory until it is small.
  canvas.width = canvas.height = 0
  if (!jpeg) throw new Error('the picture could not be drawn')
  return jpeg
}

const toDataUrl = (blob: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(reader.result as string)
    reader.onerror = () => reject(reader.error)
    reader.readAsDataURL(blob)
  })

/** Return a JPEG's EXIF segment with its orientation reset: the browser has turned the picture already. */
function extractExif(head: ArrayBuffer): Uint8Array<ArrayBuffer> | null {
  const view = new DataView(head)
  if (view.byteLength < 4 || view.getUint16(0) !== START_OF_IMAGE) return null
  for (let at = 2; at + 10 <= view.byteLength; at += 2 + view.getUint16(at + 2)) {
    const marker = view.getUint16(at)
    if (marker === START_OF_SCAN || marker >> 8 !== 0xff) return null
    if (marker !== APP1_MARKER || view.getUint32(at + 4) !== EXIF_SIGNATURE) continue
    const segment = head.slice(at, at + 2 + view.getUint16(at + 2))
    resetOrientation(new DataView(segment, 10))
    return new Uint8Array(segment)
  }
  return null
}

function resetOrientation(tiff: DataView): void {
  const isLittleEndian = tiff.getUint16(0) === LITTLE_ENDIAN_MARK
  const directory = tiff.getUint32(4, isLittleEndian)
  for (let entry = 0; entry < tiff.getUint16(directory, isLittleEndian); entry++) {
    const at = directory + 2 + 12 * entry
    if (tiff.getUint16(at, isLittleEndian) === ORIENTATION_TAG) tiff.setUint16(at + 8, UPRIGHT, isLittleEndian)
  }
}

const withExif = (jpeg: Blob, exif: Uint8Array<ArrayBuffer>): Blob =>
  new Blob([jpeg.slice(0, 2), exif, jpeg.slice(2)], { type: 'image/jpeg' })

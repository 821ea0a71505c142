import { problemOf, send, Unreachable } from '../api/call'
import { url } from '../api/routes'
import type { UploadState } from '../api/types'

const TUS = { 'Tus-Resumable': '1.0.0' }
/** Small enough that a weak line loses little, large enough that a good one is not slowed down. */
const PIECE = 1024 * 1024
const PIECE_TIMEOUT_S = 120
const LAST_PIECE_TIMEOUT_S = 600

/** Send a file in pieces by the tus protocol, from where it was broken off, and return its id. Throws: Problem, Unreachable. */
export async function resume(key: string, file: Blob): Promise<string> {
  // The same key gives the same upload, wherever it stands.
  const begun = await send('/uploads', {
    method: 'POST',
    key,
    headers: { ...TUS, 'Upload-Length': String(file.size) },
  })
  if (!begun.ok) throw await problemOf(begun)
  const { upload_id: id, media, offset_bytes } = (await begun.json()) as UploadState
  let [mediaId, offset] = [media?.media_id ?? null, offset_bytes]
  while (!mediaId) {
    const piece = file.slice(offset, offset + PIECE, 'application/offset+octet-stream')
    const answer = await send(url('/uploads/{upload_id}', { upload_id: id }), {
      method: 'PATCH',
      headers: { ...TUS, 'Upload-Offset': String(offset), 'Content-Type': 'application/offset+octet-stream' },
      body: piece,
      // The last piece is answered once the file has been converted.
      timeoutS: offset + PIECE >= file.size ? LAST_PIECE_TIMEOUT_S : PIECE_TIMEOUT_S,
    })
    // What was on its way when the line broke arrives late, or the upload has expired: it is asked for anew.
    if ([404, 409].includes(answer.status)) throw new Unreachable('the upload stands elsewhere')
    if (!answer.ok) throw await problemOf(answer)
    mediaId = answer.headers.get('Media-Id')
    const next = Number(answer.headers.get('Upload-Offset'))
    if (!mediaId && next <= offset) throw new Unreachable('the upload does not move')
    offset = next
  }
  return mediaId
}

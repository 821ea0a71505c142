import { readProblem, send, Unreachable } from '../api/call'
import { url } from '../api/routes'
import type { UploadState } from '../api/types'

const TUS = { 'Tus-Resumable': '1.0.0' }
/** Small enough that a weak line loses little, large enough that a good one is not slowed down. */
const CHUNK_BYTES = 1024 * 1024
const CHUNK_TIMEOUT_S = 120
const LAST_CHUNK_TIMEOUT_S = 600

/** Upload a file in chunks (tus), resuming an interrupted upload. Return its id. Throws: Problem, Unreachable. */
export async function uploadResumable(key: string, file: Blob): Promise<string> {
  // The same key returns the existing upload and its offset.
  const created = await send('/uploads', {
    method: 'POST',
    key,
    headers: { ...TUS, 'Upload-Length': String(file.size) },
  })
  if (!created.ok) throw await readProblem(created)
  const { upload_id: id, media, offset_bytes } = (await created.json()) as UploadState
  let mediaId = media?.media_id ?? null
  let offset = offset_bytes
  while (!mediaId) {
    const chunk = file.slice(offset, offset + CHUNK_BYTES, 'application/offset+octet-stream')
    const answer = await send(url('/uploads/{upload_id}', { upload_id: id }), {
      method: 'PATCH',
      headers: { ...TUS, 'Upload-Offset': String(offset), 'Content-Type': 'application/offset+octet-stream' },
      body: chunk,
      // The last piece is answered once the file has been converted.
      timeoutS: offset + CHUNK_BYTES >= file.size ? LAST_CHUNK_TIMEOUT_S : CHUNK_TIMEOUT_S,
    })
    // A delayed chunk moved the offset, or the upload expired. The next attempt asks for its state.
    if ([404, 409].includes(answer.status)) throw new Unreachable('the upload stands elsewhere')
    if (!answer.ok) throw await readProblem(answer)
    mediaId = answer.headers.get('Media-Id')
    const next = Number(answer.headers.get('Upload-Offset'))
    if (!mediaId && next <= offset) throw new Unreachable('the upload does not move')
    offset = next
  }
  return mediaId
}

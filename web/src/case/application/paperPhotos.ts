import type { SentPhoto } from '../../api/types'
import { upload } from '../../outbox/delivery'
import type { MediaFile } from '../../storage/store'

/** Return the name of the form's file field that holds a paper's photos. */
export const photoField = (paper: string): string => `paper ${paper}`

/** Upload the photos of each paper, and return the fields of the command that sends them. */
export async function uploadPapers(
  papers: string[],
  files: Record<string, MediaFile[]>,
): Promise<{ evidence: string[]; photos: SentPhoto[] }> {
  const photos = await Promise.all(
    papers.flatMap(paper =>
      files[photoField(paper)]!.map(async file => ({ paper, media_id: await upload(file, file.bytes) })),
    ),
  )
  return { evidence: [...new Set(photos.map(each => each.media_id))], photos }
}

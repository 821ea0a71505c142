import { href, url } from '../../api/routes'

/** Fetch a vote's bundle as raw bytes, exactly as signed. Null if it is unpublished or the network is down. */
export async function fetchBundle(voteId: string, isSignedIn: boolean): Promise<Blob | null> {
  // Electors of an open vote get its ballots too.
  for (const audience of isSignedIn ? (['/electors', ''] as const) : ([''] as const)) {
    const response = await fetch(href(url(`/votes/{vote_id}/bundle${audience}`, { vote_id: voteId }))).catch(() => null)
    if (response?.ok) return response.blob()
  }
  return null
}

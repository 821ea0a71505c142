import { href, url } from '../../api/routes'

/** Fetch the bundle of a vote as it was signed: nothing reads it on the way. Null if there is none yet, or no network. */
export async function fetchBundle(vote: string, isSignedIn: boolean): Promise<Blob | null> {
  // Electors of an open vote get its ballots too.
  for (const audience of isSignedIn ? (['/electors', ''] as const) : ([''] as const)) {
    const response = await fetch(href(url(`/votes/{vote_id}/bundle${audience}`, { vote_id: vote }))).catch(() => null)
    if (response?.ok) return response.blob()
  }
  return null
}

import { computed, onScopeDispose, shallowRef, watch } from 'vue'
import { errorMessage } from '../../api/action'
import { api } from '../../api/client'
import type { Body } from '../../api/routes'
import type { SearchResults } from '../../api/types'
import { searchCommunity, searchText } from './opening'

export type Results = Required<SearchResults>
export type GroupName = Results['more'][number]

const DEBOUNCE_MS = 150
const EXPANDED_SIZE = 50
/** The server needs at least two letters or digits. */
const SEARCHABLE = /[\p{L}\p{N}].*[\p{L}\p{N}]/u

export interface Answer {
  key: string
  text: string
  results: Results | null
  error: string
  /** The groups that were asked for in full. */
  expanded: readonly GroupName[]
}

/** The server sends every field, though its schema lets a program leave them out. */
const post = (body: Body<'/search'>) => api.post('/search', body) as Promise<Results>

/** Search for what is typed. An answer is kept only if it is the one to the latest request. */
export function useResults() {
  const text = computed(() => (SEARCHABLE.test(searchText.value) ? searchText.value.trim() : ''))
  const request = computed(() => ({ q: text.value, community: searchCommunity.value || null }))
  const key = computed(() => JSON.stringify(request.value))
  const answer = shallowRef<Answer | null>(null)
  let timer = 0
  let latest = 0

  async function send(read: () => Promise<Pick<Answer, 'results' | 'expanded'>>, kept: Results | null) {
    const [turn, asked] = [++latest, { key: key.value, text: text.value }]
    const outcome = await read().then(
      found => ({ ...found, error: '' }),
      (cause: unknown) => ({ results: kept, expanded: [], error: errorMessage(cause) }),
    )
    if (turn === latest) answer.value = { ...asked, ...outcome }
  }

  function search(): void {
    clearTimeout(timer)
    timer = 0
    if (text.value) void send(async () => ({ results: await post(request.value), expanded: [] }), null)
  }

  async function expand(group: GroupName): Promise<void> {
    const { results: shown, expanded } = answer.value!
    if (answer.value!.key !== key.value) return
    await send(async () => {
      const found = await post({ ...request.value, group, limit: EXPANDED_SIZE })
      return { results: mergeGroup(shown!, found, group), expanded: [...expanded, group] }
    }, shown)
  }

  watch(
    key,
    (_, previous) => {
      latest++
      clearTimeout(timer)
      if (!text.value) answer.value = null
      else if (previous === undefined) search()
      else timer = setTimeout(search, DEBOUNCE_MS)
    },
    { immediate: true, flush: 'sync' },
  )
  onScopeDispose(() => clearTimeout(timer))

  return {
    text,
    /** The latest answer, which stays in view until the next one arrives. */
    answer,
    isCurrent: computed(() => !text.value || answer.value?.key === key.value),
    search,
    /** Search without waiting for a pause in the typing. */
    flush: (): void => void (timer && search()),
    expand,
  }
}

function mergeGroup(shown: Results, found: Results, group: GroupName): Results {
  if (found.missing.length) return { ...shown, missing: found.missing }
  return {
    ...shown,
    [group]: found[group],
    ...(group === 'residents' && { matters: found.matters }),
    more: [...shown.more.filter(each => each !== group), ...found.more.filter(each => each === group)],
    names: { ...shown.names, ...found.names },
  }
}

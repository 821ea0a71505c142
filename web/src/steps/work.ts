import { computed } from 'vue'
import { api } from '../api/client'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { selectableCategories } from '../district/categories'
import { account, isOffered, places } from '../session/session'
import { likelyCategories } from '../words/likely'
import type { Concerns } from './schema'

export const communityGrids = computed(() =>
  places.value.filter(place => place.tier === 'grid' && place.parent === account.value?.community && isOffered(place)),
)

/** Return the grid of the case from which a topic was raised. Not every reader may open that case. */
async function findTopicGrid(topic_id: string): Promise<string | undefined> {
  const { case_id } = await api.get(url('/topics/{topic_id}', { topic_id }))
  return case_id ? (await api.get(url('/cases/{case_id}', { case_id }))).grid : undefined
}

/**
 * Return the grid of the user's community that a decision concerns: the only one that it names, or else that of the
 * case behind its topic. Return '' if the user has to choose.
 */
export async function findConcernedGrid({ grids = [], topic_id }: Concerns): Promise<string> {
  const isOwn = (grid?: string | null): grid is string => communityGrids.value.some(({ code }) => code === grid)
  const [first] = grids
  if (isOwn(first) && grids.every(grid => grid === first)) return first
  const ofTopic = topic_id ? await findTopicGrid(topic_id).catch(() => undefined) : undefined
  return isOwn(ofTopic) ? ofTopic : ''
}

/**
 * Return a function that suggests a task's category from its text. If the task's `owner` names a department, only that
 * department's categories are considered, and the first of them is the fallback.
 */
export function useCategorySuggestion(): (text: string, owner: string) => string {
  const departments = useQuery(() => '/reference/departments').data
  return (text, owner) => {
    const matchesOwner = (name: string) => !!owner && !!name && (owner.includes(name) || name.includes(owner))
    const ownerDepartments =
      departments.value?.items.filter(
        department => matchesOwner(department.name_zh) || matchesOwner(department.name_en),
      ) ?? []
    const ownerCategories = selectableCategories.value.filter(({ department }) =>
      ownerDepartments.some(({ code }) => code === department),
    )
    const [likeliest] = likelyCategories(text, ownerCategories.length ? ownerCategories : selectableCategories.value)
    return likeliest ?? ownerCategories[0]?.code ?? ''
  }
}

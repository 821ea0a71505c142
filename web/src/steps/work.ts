import { computed } from 'vue'
import { useQuery } from '../api/query'
import type { WorkItem } from '../api/types'
import { selectableCategories } from '../district/categories'
import { account, isOffered, places } from '../session/session'
import { likelyCategories } from '../words/likely'

export const communityGrids = computed(() =>
  places.value.filter(place => place.tier === 'grid' && place.parent === account.value?.community && isOffered(place)),
)

/** Return a function that suggests a task's grid and category from its text and the name of its owner. */
export function useTaskSuggestion(): (text: string, owner: string) => Pick<WorkItem, 'grid' | 'category'> {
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
    return { grid: communityGrids.value[0]?.code ?? '', category: likeliest ?? ownerCategories[0]?.code ?? '' }
  }
}

import { computed } from 'vue'
import { read } from '../api/answers'
import type { DepartmentView, WorkItem } from '../api/types'
import { account, categories, isOffered, places } from '../session/session'
import { likelyCategories } from '../words/likely'
import { nameOf } from '../words/words'

export const ownGrids = computed(() =>
  places.value.filter(each => each.tier === 'grid' && each.parent === account.value?.community && isOffered(each)),
)
export const offeredKinds = computed(() => categories.value.filter(each => each.parent && isOffered(each)))

/** Return the categories to choose from, each with the department that it goes to. */
export function kindsWithDepartments(departments: DepartmentView[]): { key: string; name: string; hint: string }[] {
  const names = new Map(departments.map(each => [each.code, nameOf(each)]))
  return offeredKinds.value.map(each => ({
    key: each.code,
    name: nameOf(each),
    hint: names.get(each.department ?? '') ?? '',
  }))
}

/** Return a function that proposes where work for the whole community goes, from its words and the unit that was named. */
export function useProposal(): (text: string, owner: string) => Pick<WorkItem, 'grid' | 'category'> {
  const departments = read(() => '/reference/departments').answer
  return (text, owner) => {
    const isNamed = (name: string) => !!owner && !!name && (owner.includes(name) || name.includes(owner))
    const named = departments.value?.items.filter(each => isNamed(each.name_zh) || isNamed(each.name_en)) ?? []
    const theirs = offeredKinds.value.filter(({ department }) => named.some(({ code }) => code === department))
    const [likeliest] = likelyCategories(text, theirs.length ? theirs : offeredKinds.value)
    return { grid: ownGrids.value[0]?.code ?? '', category: likeliest ?? theirs[0]?.code ?? '' }
  }
}

import { computed } from 'vue'
import type { GroupCount } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { formatCount } from './overview'
import { t } from './words'

const DARKEST_SHADE = 4

export const describeCounts = ({ group, open, late }: GroupCount): string =>
  `${nameOfCode(group)} ${t.open}${formatCount(open)}${late ? ` ${t.lateOf(formatCount(late))}` : ''}`

/** Look up a place's counts, and its shade from 0 (no open cases) to 4 (the busiest). */
export function useCounts(groups: () => GroupCount[]) {
  const counts = computed(() => new Map(groups().map(each => [each.group, each])))
  const maxOpen = computed(() => Math.max(1, ...groups().map(({ open }) => open)))
  const getCounts = (group: string): GroupCount => counts.value.get(group) ?? { group, open: 0, late: 0, today: 0 }
  const getShade = ({ open }: GroupCount): number => Math.ceil((DARKEST_SHADE * open) / maxOpen.value)
  return { getCounts, getShade }
}

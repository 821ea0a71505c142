import { computed } from 'vue'
import type { GroupCount } from '../../../api/types'
import { figureWords, formatCount } from '../../../district/figures'
import { nameOfCode } from '../../../district/names'
import { t } from '../words'

/** What the map is divided into. */
export type Tier = 'community' | 'grid'

const DARKEST_SHADE = 4

export const describePlace = ({ group, open }: GroupCount): string =>
  `${nameOfCode(group)} ${t.counted(figureWords.names.open, formatCount(open))}`

/** Look up a place's counts, and its shade from 0 (no open cases) to 4 (the busiest). */
export function useCounts(groups: () => GroupCount[]) {
  const counts = computed(() => new Map(groups().map(each => [each.group, each])))
  const maxOpen = computed(() => Math.max(DARKEST_SHADE, ...groups().map(({ open }) => open)))
  const getCounts = (group: string): GroupCount => counts.value.get(group) ?? { group, open: 0, late: 0, today: 0 }
  // The square root keeps one very busy place from making all others look alike.
  const getShade = ({ open }: GroupCount): number => Math.ceil(DARKEST_SHADE * Math.sqrt(open / maxOpen.value))
  return { getCounts, getShade }
}

<script setup lang="ts">
import { computed } from 'vue'
import type { GroupWork } from '../../api/types'
import { figureWords } from '../../district/figures'
import { nameRow, splitByLevel, tierOf } from '../../district/figures/rows'
import { caseTableUrl, type TableFilters } from '../cases/address'
import { restOfWork, type WorkCounts } from './rest'
import { t } from './words'

/** The workload of communities, departments or streets, sorted by overdue cases, with the rest and the total. */
const props = defineProps<{
  title: string
  groups: GroupWork[]
  by: 'community' | 'lead' | 'street'
  period: TableFilters
  total: WorkCounts
}>()
const casesUrl = ({ group }: GroupWork, work: TableFilters['work']): string =>
  caseTableUrl({
    ...props.period,
    [props.by === 'street' && tierOf(group) !== 'street' ? 'community' : props.by]: group,
    work,
  })
const sorted = computed(() =>
  splitByLevel(
    [...props.groups].sort((a, b) => b.late - a.late || b.open - a.open),
    props.by,
  ).flat(),
)
const summary = computed(() => {
  const rest = restOfWork(props.total, props.groups)
  return [
    ...(rest ? [{ name: figureWords.rest.department, ...rest }] : []),
    { name: figureWords.district, ...props.total },
  ]
})
const maxOpen = computed(() => Math.max(1, ...props.groups.map(({ open }) => open)))
const barWidth = (n: number): string => `${(100 * n) / maxOpen.value}%`
</script>

<template>
  <table class="table numeric">
    <caption>{{ title }}</caption>
    <thead>
      <tr>
        <th scope="col">
          <span class="unseen">{{ title }}</span>
        </th>
        <th scope="col">{{ figureWords.names.received }}</th>
        <th scope="col">{{ figureWords.names.closed }}</th>
        <th scope="col" class="wide">{{ t.lateOf }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in sorted" :key="row.group">
        <th scope="row" :title="nameRow(row.group, by)">{{ nameRow(row.group, by) }}</th>
        <td>
          <a class="figure-link" :href="casesUrl(row, 'reported')">{{ row.reported }}</a>
        </td>
        <td>
          <a class="figure-link" :href="casesUrl(row, 'closed')">{{ row.closed }}</a>
        </td>
        <td class="wide">
          <div>
            <span class="length" aria-hidden="true">
              <i :style="{ width: barWidth(row.open) }" />
              <i class="late" :style="{ width: barWidth(row.late) }" />
            </span>
            <span class="ratio" :class="{ some: row.late }">
              <a class="figure-link" :href="casesUrl(row, 'late')">{{ row.late }}</a>
              /
              <a class="figure-link" :href="casesUrl(row, 'open')">{{ row.open }}</a>
            </span>
          </div>
        </td>
      </tr>
      <tr v-for="row in summary" :key="row.name" :class="{ 'report-total': row.name === figureWords.district }">
        <th scope="row">{{ row.name }}</th>
        <td>{{ row.reported }}</td>
        <td>{{ row.closed }}</td>
        <td class="wide">
          <span class="figure-link">{{ row.late }}</span>
          /
          <span class="figure-link">{{ row.open }}</span>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
th,
td {
  white-space: nowrap;
}
tbody th {
  max-width: 14rem;
  overflow: hidden;
  text-overflow: ellipsis;
}
.wide {
  width: 45%;
  padding-right: 0;
}
.wide div {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
}
.length {
  position: relative;
  flex: 1;
  height: 0.5rem;
}
.length i {
  position: absolute;
  right: 0;
  height: 100%;
  border-radius: 2px;
  background: var(--line);
}
.length .late {
  background: var(--seal);
}
.figure-link + .figure-link {
  text-align: left;
}
.ratio {
  min-width: 3.5rem;
}
.some {
  color: var(--seal);
  font-weight: 600;
}
@media screen and (max-width: 30rem) {
  th,
  td {
    padding-inline: var(--gap-1);
  }
  tbody th {
    overflow-wrap: anywhere;
    white-space: normal;
  }
  .wide {
    width: auto;
  }
}
</style>

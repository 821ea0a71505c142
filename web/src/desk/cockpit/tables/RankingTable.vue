<script setup lang="ts">
import { computed } from 'vue'
import type { Overview } from '../../../api/types'
import { figureWords, formatCount } from '../../../district/figures'
import { nameRow, splitByLevel } from '../../../district/figures/rows'
import { percent } from '../../../words/rate'
import FigureLink from '../FigureLink.vue'
import { currentCasesUrl, figureCasesUrl } from '../links'
import { rankingRows, shortName } from '../overview'
import { t } from '../words'

/** Ranks communities by completion rate or departments by on-time rate, with their open and overdue cases. */
const props = defineProps<{ overview: Overview; groups: 'communities' | 'departments' }>()
const MIN_CASES_FOR_RANK = 10
const KINDS = {
  communities: { scope: 'community', figure: 'completion', name: () => figureWords.names.completion },
  departments: { scope: 'department', figure: 'on_time', name: () => figureWords.names.on_time },
} as const

const kind = computed(() => KINDS[props.groups])
const rows = computed(() =>
  splitByLevel(rankingRows(props.overview[props.groups], props.overview[kind.value.figure]), kind.value.scope).flat(),
)
/** Hide ranks if only one group has enough cases: it would be first however badly it does. */
const hasRanks = computed(() => rows.value.filter(({ rate }) => rate?.rank).length > 1)
const caseTableUrl = (group: string) =>
  figureCasesUrl({
    figure: kind.value.figure,
    scope: kind.value.scope,
    group,
    since: props.overview.since,
    until: props.overview.until,
  })
</script>

<template>
  <section>
    <table class="table numeric">
      <caption>{{ t[groups] }}</caption>
      <thead>
        <tr>
          <th scope="col">{{ t.rank }}</th>
          <th scope="col" class="name">{{ t.group }}</th>
          <th scope="col" colspan="2">{{ kind.name() }}</th>
          <th scope="col">{{ figureWords.names.open }}</th>
          <th scope="col">{{ figureWords.names.late }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ group, open, late, rate } in rows" :key="group">
          <td>{{ (hasRanks && rate?.rank) || '—' }}</td>
          <th scope="row" class="name" :title="nameRow(group, kind.scope)">
            {{ nameRow(group, kind.scope, groups === 'communities' ? shortName : undefined) }}
          </th>
          <td class="soft">
            <FigureLink
              v-if="rate?.denominator"
              :value="rate.denominator"
              :label="`${nameRow(group, kind.scope)} ${kind.name()}`"
              :formula="figureWords.definitions[kind.figure]"
              :href="caseTableUrl(group)"
            >
              {{ formatCount(rate.numerator) }}/{{ formatCount(rate.denominator) }}
            </FigureLink>
          </td>
          <td>
            <span v-if="rate?.few && rate.denominator" class="few">{{ t.few }}</span>
            <strong v-else-if="rate?.denominator">{{ percent(rate.numerator, rate.denominator) }}</strong>
          </td>
          <td>
            <FigureLink
              :value="open"
              :label="`${nameRow(group, kind.scope)} ${figureWords.names.open}`"
              :formula="figureWords.definitions.open"
              :href="currentCasesUrl({ [kind.scope]: group })"
            />
          </td>
          <td :class="{ late }">
            <FigureLink
              :value="late"
              :label="`${nameRow(group, kind.scope)} ${figureWords.names.late}`"
              :formula="figureWords.definitions.late"
              :href="currentCasesUrl({ [kind.scope]: group, due: 'late' })"
            />
          </td>
        </tr>
      </tbody>
    </table>
    <p class="soft">{{ t.defined(kind.name(), figureWords.definitions[kind.figure]) }}</p>
    <p v-if="groups === 'departments'" class="soft">{{ t.departmentsHow }}</p>
    <p v-if="rows.some(({ rate }) => rate?.few && rate.denominator)" class="soft">
      {{ t.fewHow(MIN_CASES_FOR_RANK) }}
    </p>
  </section>
</template>

<style scoped>
th,
td {
  white-space: nowrap;
}
td:first-child,
th:first-child {
  width: 2.25rem;
  color: var(--ink-soft);
}
.name {
  max-width: 6rem;
  overflow: hidden;
  padding-left: 0;
  text-align: left;
  text-overflow: ellipsis;
}
@media (min-width: 60rem) {
  th,
  td {
    padding-left: var(--gap-4);
  }
  .name {
    max-width: 12rem;
  }
}
.late {
  color: var(--seal);
  font-weight: 650;
}
.few {
  padding: 0 0.5em;
  border-radius: 1em;
  background: var(--lantern-pale);
  color: var(--lantern);
  font-size: var(--size-s);
}
@media (max-width: 30rem) {
  th:lang(en),
  td:lang(en) {
    padding-left: var(--gap-1);
    font-size: var(--size-s);
  }
  thead th:lang(en) {
    white-space: normal;
  }
}
</style>

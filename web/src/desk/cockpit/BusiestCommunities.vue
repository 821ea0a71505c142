<script setup lang="ts">
import { computed } from 'vue'
import type { Overview } from '../../api/types'
import { percent } from '../../words/rate'
import { shortName } from './overview'
import { t } from './words'

/** The wall display's table of communities, with their open cases and completion rates. */
const props = defineProps<{ overview: Overview; communities: string[] }>()
const rows = computed(() =>
  props.communities.map(code => ({
    code,
    count: props.overview.communities.find(({ group }) => group === code),
    rate: props.overview.completion.find(({ group }) => group === code),
  })),
)
</script>

<template>
  <table class="table numeric">
    <thead>
      <tr>
        <th scope="col">{{ t.community }}</th>
        <th scope="col">{{ t.open }}</th>
        <th scope="col">{{ t.late }}</th>
        <th scope="col" colspan="2">{{ t.completion }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="{ code, count, rate } in rows" :key="code">
        <th scope="row">{{ shortName(code) }}</th>
        <td>{{ count?.open }}</td>
        <td :class="{ late: count?.late }">{{ count?.late }}</td>
        <td class="soft">
          <template v-if="rate?.denominator">{{ rate.numerator }}/{{ rate.denominator }}</template>
        </td>
        <td>{{ rate ? percent(rate.numerator, rate.denominator) : '—' }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
th,
td {
  padding: var(--gap-2) 0 var(--gap-2) 0.5em;
  white-space: nowrap;
}
.late {
  color: var(--seal);
  font-weight: 700;
}
</style>

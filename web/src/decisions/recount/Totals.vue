<script setup lang="ts">
import { computed } from 'vue'
import { toPercent } from '../result/percent'
import type { Recount } from './verify'
import { t } from './words'

/** Shows the turnout and the totals per option, with floor area if the vote is weighted by it. */
const { head } = defineProps<{ head: NonNullable<Recount['head']> }>()

const rows = computed(() => {
  const { totals, vote } = head
  const names = Object.fromEntries(vote.candidates.map(({ code, name }) => [code, name]))
  const options = vote.options.map(code => ({
    name: names[code] ?? t.answers[code] ?? code,
    votes: totals.options[code],
  }))
  return [...options, { name: t.answers.invalid, votes: totals.invalid }, { name: t.answers.all, votes: totals.all }]
})
const hasArea = computed(() => !!head.totals.all.area_hundredths_m2)
const formatArea = (hundredths = 0): string =>
  (hundredths / 100).toLocaleString(undefined, { minimumFractionDigits: 2 })
const turnout = computed(() => (head.roll.count ? `${toPercent(head.participated, head.roll.count, 1)}%` : ''))
</script>

<template>
  <section class="card">
    <h2>
      {{ t.tookPart(head.participated.toLocaleString(), head.roll.count.toLocaleString(), head.roll.kind) }}
      <span class="soft">{{ turnout }}</span>
    </h2>
    <p v-if="head.quarantined" class="soft">{{ t.quarantined(head.quarantined) }}</p>
    <table class="table numeric">
      <thead>
        <tr>
          <th scope="col">{{ t.option }}</th>
          <th scope="col">{{ t.heads }}</th>
          <th v-if="hasArea" scope="col">{{ t.area }} ({{ t.squareMetres }})</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ name, votes } in rows" :key="name">
          <th scope="row">{{ name }}</th>
          <td>{{ votes?.heads.toLocaleString() }}</td>
          <td v-if="hasArea">{{ formatArea(votes?.area_hundredths_m2) }}</td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
tr:last-child > * {
  font-weight: 650;
}
</style>

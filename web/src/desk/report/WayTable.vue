<script setup lang="ts">
import type { WayFigures } from '../../api/types'
import { figureWords, formatCount } from '../../district/figures'
import { formatRateWithCounts } from './figures'
import { t } from './words'

/** The cases that went through a street, beside those that went directly to a community. */
defineProps<{ ways: WayFigures[] }>()

const HOUR_S = 3600
const formatMedian = ({ cases, median_s }: WayFigures['signing']): string =>
  median_s === null ? formatRateWithCounts(null) : t.medianOf((median_s / HOUR_S).toFixed(1), cases)
const ROWS: [name: () => string, cell: (way: WayFigures) => string][] = [
  [() => figureWords.names.reported, way => formatCount(way.reported)],
  [() => t.toSigning, way => formatMedian(way.signing)],
  [() => t.toAnswer, way => formatMedian(way.answering)],
  [() => figureWords.names.on_time, way => formatRateWithCounts(way.on_time)],
  [() => figureWords.names.overall_satisfaction, way => formatRateWithCounts(way.satisfaction)],
]
</script>

<template>
  <section>
    <table class="table numeric">
      <caption>{{ t.byWay }}</caption>
      <thead>
        <tr>
          <th scope="col">
            <span class="unseen">{{ t.byWay }}</span>
          </th>
          <th v-for="{ way } in ways" :key="way" scope="col">{{ t.ways[way] }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="[name, cell] in ROWS" :key="name()">
          <th scope="row">{{ name() }}</th>
          <td v-for="each in ways" :key="each.way">{{ cell(each) }}</td>
        </tr>
      </tbody>
    </table>
    <p class="soft">{{ t.waysHow }}</p>
  </section>
</template>

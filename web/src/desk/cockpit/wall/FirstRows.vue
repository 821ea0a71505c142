<script setup lang="ts">
import { figureWords } from '../../../district/figures'

export interface Row {
  rank?: number | null | undefined
  name: string
  note?: string
  values: string[]
}

/** The first rows of a list. Long names get a smaller font, since a wall display cannot expand truncated text. */
defineProps<{ heading: string; columns: string[]; rows: Row[] }>()
const MAX_ROWS = 5
/** How many Chinese characters a row has room for, beside one value. */
const ROW_WIDTH = 12
const VALUE_WIDTH = 3

/** Return a text's width in Chinese characters. An ASCII character, up to `~`, is about half as wide. */
const measure = (text: string): number => [...text].reduce((sum, each) => sum + (each > '~' ? 1 : 0.55), 0)

/** Return the font size at which a row's name fits, and whether its note fits too. */
function fit({ name, note = '', values }: Row) {
  const width = ROW_WIDTH - VALUE_WIDTH * (values.length - 1)
  return { showsNote: !!note && measure(name + note) <= width, size: `${Math.min(1, width / measure(name))}em` }
}
</script>

<template>
  <section class="card first-rows">
    <table>
      <thead>
        <tr>
          <th scope="col">
            <h2>{{ heading }}</h2>
          </th>
          <th v-for="each in columns" :key="each" scope="col" class="soft value">{{ each }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, index) in rows.slice(0, MAX_ROWS)" :key="index">
          <th scope="row">
            <span v-if="row.rank !== undefined" class="soft rank">{{ row.rank }}</span>
            <span :style="{ fontSize: fit(row).size }">{{ row.name }}</span>
            <span v-if="fit(row).showsNote" class="soft note">{{ row.note }}</span>
          </th>
          <td v-for="(value, column) in row.values" :key="column" class="value">{{ value }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="!rows.length" class="soft">{{ figureWords.noCases }}</p>
  </section>
</template>

<style scoped>
section.first-rows {
  display: block;
  padding: var(--tile-pad, var(--gap-3));
  border-color: var(--line);
}
table {
  width: 100%;
  border-collapse: collapse;
}
h2 {
  font-size: var(--size-m);
  font-weight: 600;
}
th {
  font-weight: 400;
  text-align: left;
}
tr {
  height: 1.6em;
}
tbody tr {
  border-top: 1px solid var(--hair);
  font-size: var(--size-l);
}
.rank {
  display: inline-block;
  width: 1em;
}
.note {
  margin-left: 0.5em;
}
.value {
  padding-left: 0.5em;
  text-align: right;
}
td {
  font-variant-numeric: tabular-nums;
  font-weight: 700;
}
@media (min-width: 60rem) {
  table {
    white-space: nowrap;
  }
}
</style>

<script setup lang="ts">
import { computed } from 'vue'
import { readList } from '../api/answers'
import { nameOfCode } from '../desk/queue/names'
import Listing from '../ui/Listing.vue'
import { moment } from '../words/time'
import type { FigureDetails } from './details'
import { dayOf } from './overview'
import { t } from './words'

/** The cases behind a number, and the number's formula. */
const props = defineProps<{ question: FigureDetails }>()

/** What the lists of present cases and those behind a rate have in common, and what only one of them has. */
interface Item {
  case_id: string
  number: string
  excerpt?: string
  category?: string | null
  community?: string
  due_at?: string | null
  day?: string
  numerator?: number
}
const cases = readList(() => props.question.path)
/** All of a number's cases count; of those behind a rate, some do not. */
const isRate = computed(() => {
  const page = cases.answer.value
  return !!page && 'numerator_of' in page && String(page.numerator_of) !== String(page.denominator_of)
})
const items = computed<Item[]>(() => cases.answer.value?.items ?? [])

const further = (each: Item): string =>
  [
    each.excerpt && each.number,
    nameOfCode(each.community),
    nameOfCode(each.category),
    each.due_at && t.due(moment(each.due_at)),
    each.day && dayOf(each.day),
    isRate.value && each.numerator !== undefined && (each.numerator ? t.counts : t.countsNot),
  ]
    .filter(Boolean)
    .join(' · ')
</script>

<template>
  <p class="soft">{{ question.formula }}</p>
  <Listing :reading="cases" :empty="!items.length" :nothing="t.nothing">
    <ul>
      <li v-for="each in items" :key="each.case_id">
        <a :href="`/cases/${each.case_id}`">{{ each.excerpt || each.number }}</a>
        <span class="soft">{{ further(each) }}</span>
      </li>
    </ul>
  </Listing>
</template>

<style scoped>
ul {
  margin-top: var(--gap-4);
}
li {
  display: grid;
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
a {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>

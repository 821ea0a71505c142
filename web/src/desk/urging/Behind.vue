<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { dueOf } from '../../case/queue/due'
import { endOf } from '../../case/steering/marks'
import { inOneLanguage } from '../../district/title'
import { named } from '../../words/words'
import { t as queueWords } from '../queue/words'
import { firstDue, joined, OVERDUE, UNSIGNED, whomToRing } from './behind'
import { t } from './words'

/** A summary for the dispatcher: supervised cases without a department, and the most overdue orders. */
const MAX_COUNTED = 10
const MAX_SHOWN = 2
const pages = [UNSIGNED, OVERDUE].map(
  filter => read(() => url('/orders', { ...filter, limit: MAX_COUNTED }), { canWait: true }).answer,
)
const phones = read(() => '/duty-phones', { canWait: true }).answer
const supervised = read(() => '/centre-supervisions', { canWait: true }).answer
const orders = computed(() => joined(pages.map(page => page.value)))
const names = computed(() => Object.assign({}, ...pages.map(page => page.value?.names)))
const hasMore = computed(() => pages.some(page => page.value?.next_cursor))
</script>

<template>
  <section v-if="supervised?.items.length" class="behind supervised" :aria-label="t.atCentre">
    <strong>{{ t.supervisedAtCentre(supervised.items.length) }}</strong>
    <a v-for="each in supervised.items" :key="each.case_id" class="order" :href="`/cases/${each.case_id}`">
      <span>{{ inOneLanguage(each.excerpt ?? '') || each.number }}</span>
      <span><small>{{ t.ofSupervision(dueOf(endOf(each.due_on))!.text) }} · {{ each.text }}</small></span>
    </a>
  </section>
  <section v-if="orders.length" class="behind" :aria-label="t.title">
    <a href="/desk/urging"><strong>{{ t.behind(orders.length, hasMore) }}</strong></a>
    <a v-for="each in orders.slice(0, MAX_SHOWN)" :key="each.order_id" class="order" :href="`/desk/urging#${each.case_id}`">
      <span><b v-if="each.danger" class="fault">{{ queueWords.danger }}</b> {{ inOneLanguage(each.excerpt ?? '') || named(names, each.category) }}</span>
      <small>{{ whomToRing(each, names, phones?.phones) }} · {{ each.state === 'offered' ? t.unsigned : dueOf(firstDue(each)?.due_at)?.text }}</small>
    </a>
  </section>
</template>

<style scoped>
.behind,
.order {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
}
.behind {
  align-content: start;
  gap: var(--gap-2);
  padding: var(--gap-2) var(--gap-4);
  background: var(--lantern-pale);
}
.supervised {
  max-height: 9rem;
  overflow-y: auto;
}
a {
  color: var(--ink);
}
.order {
  text-decoration: none;
}
span {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>

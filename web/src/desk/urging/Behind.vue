<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { inOneLanguage } from '../../words/title'
import { named } from '../../words/words'
import { dueOf } from '../queue/due'
import { firstDue, joined, OVERDUE, UNSIGNED, whomToRing } from './behind'
import { t } from './words'

/** The top of the dispatcher's day: the first orders that are overdue, and whom to ring about them. */
const [COUNTED, SHOWN] = [10, 2]
const pages = [UNSIGNED, OVERDUE].map(
  filter => read(() => url('/orders', { ...filter, limit: COUNTED }), { canWait: true }).answer,
)
const phones = read(() => '/duty-phones', { canWait: true }).answer
const orders = computed(() => joined(pages.map(page => page.value)))
const names = computed(() => Object.assign({}, ...pages.map(page => page.value?.names)))
const hasMore = computed(() => pages.some(page => page.value?.next_cursor))
</script>

<template>
  <section v-if="orders.length" class="behind" :aria-label="t.title">
    <a href="/desk/urging"><strong>{{ t.behind(orders.length, hasMore) }}</strong></a>
    <a v-for="each in orders.slice(0, SHOWN)" :key="each.order_id" class="order" :href="`/desk/urging#${each.case_id}`">
      <span>{{ inOneLanguage(each.excerpt ?? '') || named(names, each.category) }}</span>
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
  gap: var(--gap-2);
  padding: var(--gap-2) var(--gap-4);
  background: var(--lantern-pale);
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

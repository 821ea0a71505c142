<script setup lang="ts">
import { computed } from 'vue'
import type { PeriodReview } from '../../api/types'
import { nameOfCode, UNCLASSIFIED } from '../../district/names'
import { changesOf, groupOf, type Change } from './changes'
import { casesBehind, countsOf, nameOfDays, rateOf } from './review'
import { t } from './words'

/** What has changed most since the period before, in sentences that open their cases. */
const props = defineProps<{ shown: PeriodReview; before: PeriodReview; lastYear: PeriodReview | null }>()
const DISTRICT = { scope: 'district', group: '*' }

const whole = computed(() => {
  const [now, before] = [groupOf(props.shown, DISTRICT).reported, groupOf(props.before, DISTRICT).reported]
  const lastYear = props.lastYear?.groups.length ? groupOf(props.lastYear, DISTRICT).reported : null
  return t.whole(now, now - before, lastYear === null ? null : now - lastYear)
})
const changes = computed(() => {
  if (!props.before.groups.length) return []
  return changesOf(props.shown, props.before).map(change => ({ text: sentenceOf(change), href: casesBehind(props.shown, change.now, change.measure) }))
})

function sentenceOf({ measure, now, before, rose }: Change): string {
  const name = now.group === UNCLASSIFIED ? nameOfCode(now.group) : t.named[now.scope]!(nameOfCode(now.group))
  if (measure === 'reported') return t.countChanged(name, before.reported, now.reported)
  const [was, is] = [before, now].map(each => t.withCounts(rateOf(each[measure]), countsOf(each[measure])))
  return t.rateChanged(name, t.figures[measure]!, rose, was!, is!)
}
</script>

<template>
  <section>
    <h3>{{ t.changes }}</h3>
    <p>{{ whole }}</p>
    <p v-if="lastYear" class="soft">{{ t.comparedWith(nameOfDays(before), nameOfDays(lastYear)) }}</p>
    <ul v-if="changes.length">
      <li v-for="each in changes" :key="each.text">
        <a v-if="each.href" :href="each.href">{{ each.text }}</a>
        <template v-else>{{ each.text }}</template>
      </li>
    </ul>
    <p v-else class="soft">{{ before.groups.length ? t.noChange : t.nothingBefore }}</p>
  </section>
</template>

<style scoped>
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-l);
}
ul {
  padding-left: 1.25em;
  list-style: disc;
}
li {
  margin-top: var(--gap-1);
}
</style>

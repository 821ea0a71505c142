<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { Proceeding, WorkView } from '../../api/types'
import { t } from '../../decisions/topics/words'
import { formatFullDate } from '../../time/format'

/** What has become of a topic: where it was discussed and decided, and how far its work has come. */
const { topic } = defineProps<{ topic: string }>()
const course = read(() => url('/topics/{topic_id}/course', { topic_id: topic })).answer

const PAGES: Record<string, string> = { hearing: 'hearings', assembly: 'public/assemblies', vote: 'votes' }
const outcomeOf = ({ cancelled, adopted }: Proceeding): string =>
  cancelled ? t.calledOff : adopted === null ? '' : adopted ? t.adopted : t.notAdopted
const progressOf = ({ case_state: state, due_on: due }: WorkView): string =>
  t.workEnds[state ?? ''] ?? (due ? t.workDue(formatFullDate(due)) : t.workOpen)
</script>

<template>
  <section v-if="course?.proceedings.length" class="card">
    <h2>{{ t.course }}</h2>
    <ul>
      <li v-for="(each, index) in course.proceedings" :key="index">
        <a :href="`/${PAGES[each.kind] ?? 'courtyard'}/${each.about}`">{{ t.proceedings[each.kind] }} · {{ each.title }}</a>
        <strong v-if="outcomeOf(each)">{{ outcomeOf(each) }}</strong>
      </li>
    </ul>
  </section>
  <section v-if="course?.work.length" class="card">
    <h2>{{ t.work }}</h2>
    <ul>
      <li v-for="each in course.work" :key="each.case_id"><span>{{ each.text }}</span><strong>{{ progressOf(each) }}</strong></li>
    </ul>
  </section>
</template>

<style scoped>
li {
  display: grid;
  padding: var(--gap-2) 0;
  overflow-wrap: anywhere;
}
a {
  display: flex;
  align-items: center;
  min-height: var(--touch);
}
</style>

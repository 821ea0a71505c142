<script setup lang="ts">
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Proceeding, WorkView } from '../../api/types'
import { t } from '../../decisions/topics/words'
import { formatFullDate } from '../../time/format'

/** Lists a topic's meetings and votes, and the progress of the resulting work. */
const { topicId } = defineProps<{ topicId: string }>()
const course = useQuery(() => url('/topics/{topic_id}/course', { topic_id: topicId })).data

const PATH_BY_KIND: Record<string, string> = { hearing: 'hearings', assembly: 'public/assemblies', vote: 'votes' }
function outcomeLabel({ cancelled, adopted }: Proceeding): string {
  if (cancelled) return t.calledOff
  if (adopted === null) return ''
  return adopted ? t.adopted : t.notAdopted
}
const progressLabel = ({ case_state: state, due_on: due }: WorkView): string =>
  t.workEnds[state ?? ''] ?? (due ? t.workDue(formatFullDate(due)) : t.workOpen)
</script>

<template>
  <section v-if="course?.proceedings.length" class="card">
    <h2>{{ t.course }}</h2>
    <ul>
      <li v-for="(proceeding, index) in course.proceedings" :key="index">
        <a :href="`/${PATH_BY_KIND[proceeding.kind] ?? 'courtyard'}/${proceeding.about}`">
          {{ t.proceedings[proceeding.kind] }} · {{ proceeding.title }}
        </a>
        <strong v-if="outcomeLabel(proceeding)">{{ outcomeLabel(proceeding) }}</strong>
      </li>
    </ul>
  </section>
  <section v-if="course?.work.length" class="card">
    <h2>{{ t.work }}</h2>
    <ul>
      <li v-for="work in course.work" :key="work.case_id">
        <span>{{ work.text }}</span>
        <strong>{{ progressLabel(work) }}</strong>
      </li>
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

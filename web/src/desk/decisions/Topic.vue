<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { TopicView } from '../../api/types'
import { hasRole } from '../../session/session'
import Actions from '../../steps/Actions.vue'
import { formatDateTime } from '../../time/format'
import type { Procedure } from './start/matter'
import './decisions.css'
import { t } from './words'

const NewHearing = defineAsyncComponent(() => import('./hearing/NewHearing.vue'))
const Course = defineAsyncComponent(() => import('./Course.vue'))
const Start = defineAsyncComponent(() => import('./start/Start.vue'))

/** A topic: the committee admits it or not, prepares its hearing, and chooses how it is decided. */
const props = defineProps<{ topic: TopicView }>()
const emit = defineEmits<{ changed: []; drafted: [receipt: unknown]; begun: [procedure: Procedure, id: string] }>()
const chosen = ref('')
const correction = ref('')
const offered = read(() => url('/topics/{topic_id}/actions', props.topic))
const isAdmitted = computed(() => props.topic.state === 'admitted')
/** Once a topic is admitted, declining it is a correction and not its next step. */
const steps = computed(() =>
  (offered.answer.value?.actions ?? []).map(({ step }) => step).filter(step => !isAdmitted.value || step !== 'decline'),
)
const CORRECTIONS = [{ step: 'topic.correct_title' }, { step: 'topic.decline' }]
const isToBeHeard = computed(() => steps.value.includes('hear'))
const answers = computed(() => steps.value.filter(step => step !== 'hear').map(step => ({ step: `topic.${step}` })))

async function refresh() {
  await offered.refresh()
  emit('changed')
}
</script>

<template>
  <article class="decision">
    <header>
      <p class="soft">{{ t.topic }} · {{ t.topicStates[topic.state] }} · {{ formatDateTime(topic.raised_at) }}</p>
      <h2>{{ topic.title }}</h2>
      <p>{{ topic.text }}</p>
      <p v-if="topic.state === 'declined'" class="notice">{{ t.declinedFor(topic.reason ?? '') }}</p>
      <p v-else-if="topic.reason" class="soft">{{ t.committeeNote(topic.reason) }}</p>
    </header>
    <div class="now">
      <p class="tally"><strong>{{ topic.supporters }}</strong> {{ t.supporters }}</p>
      <Course :topic-id="topic.topic_id" />
      <section v-if="steps.length" class="next" :aria-label="t.next">
        <p class="soft">{{ t.next }}</p>
        <h3>{{ isToBeHeard ? t.prepare : t.judge }}</h3>
        <NewHearing v-if="isToBeHeard" :topic="topic" @done="receipt => emit('drafted', receipt)" />
        <Actions v-else v-model="chosen" :view="{ topic_id: topic.topic_id, actions: answers }" @done="refresh" />
      </section>
      <section v-else-if="topic.may_be_decided && hasRole('committee')" class="next" :aria-label="t.next">
        <h3>{{ t.decide }}</h3>
        <Start :topic="topic" @begun="(procedure, id) => emit('begun', procedure, id)" />
      </section>
      <details v-if="isAdmitted && hasRole('committee')">
        <summary>{{ t.correctTopic }}</summary>
        <p class="soft">{{ t.declineLater }}</p>
        <Actions v-model="correction" :view="{ topic_id: topic.topic_id, given: { title: topic.title }, actions: CORRECTIONS }" @done="refresh" />
      </details>
    </div>
  </article>
</template>

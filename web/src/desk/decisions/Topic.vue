<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { TopicView } from '../../api/types'
import { hasRole } from '../../session/session'
import Actions from '../../steps/Actions.vue'
import { formatDateTime } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Tag from '../../ui/Tag.vue'
import type { Procedure } from './start/matter'
import '../../decisions/decisions.css'
import { t } from '../../decisions/words'

const NewHearing = defineAsyncComponent(() => import('./hearing/NewHearing.vue'))
const TopicHistory = defineAsyncComponent(() => import('./TopicHistory.vue'))
const NewMatter = defineAsyncComponent(() => import('./start/NewMatter.vue'))

/** A topic: the committee admits it or not, prepares its hearing, and chooses how it is decided. */
const props = defineProps<{ topic: TopicView }>()
const emit = defineEmits<{ changed: []; drafted: [receipt: unknown]; started: [procedure: Procedure, id: string] }>()
const selectedStep = ref('')
const selectedCorrection = ref('')
const actionsQuery = useQuery(() => url('/topics/{topic_id}/actions', props.topic))
const isAdmitted = computed(() => props.topic.state === 'admitted')
/** The steps that move the topic on. Once it is admitted, declining it counts as a correction instead. */
const nextSteps = computed(() =>
  (actionsQuery.data.value?.actions ?? [])
    .map(({ step }) => step)
    .filter(step => !isAdmitted.value || step !== 'decline'),
)
const CORRECTIONS = [{ step: 'topic.correct_title' }, { step: 'topic.decline' }]
const needsHearing = computed(() => nextSteps.value.includes('hear'))
const reviewActions = computed(() =>
  nextSteps.value.filter(step => step !== 'hear').map(step => ({ step: `topic.${step}` })),
)

async function refresh() {
  await actionsQuery.refresh()
  emit('changed')
}
</script>

<template>
  <PageLayout :heading="topic.title" class="decision" narrow>
    <template #above>
      <Tag>{{ t.topicStates[topic.state] }}</Tag>
      <span class="soft">{{ t.topic }} · {{ formatDateTime(topic.raised_at) }}</span>
    </template>
    <div>
      <p>{{ topic.text }}</p>
      <p v-if="topic.state === 'declined'" class="notice">{{ t.declinedFor(topic.reason ?? '') }}</p>
      <p v-else-if="topic.reason" class="soft">{{ t.committeeNote(topic.reason) }}</p>
    </div>
    <div class="now">
      <p class="tally">
        <strong>{{ topic.supporters }}</strong>
        {{ t.supporters }}
      </p>
      <TopicHistory :topic-id="topic.topic_id" />
      <section v-if="nextSteps.length" class="next" :aria-label="t.next">
        <p class="soft">{{ t.next }}</p>
        <h3>{{ needsHearing ? t.prepare : t.judge }}</h3>
        <NewHearing v-if="needsHearing" :topic="topic" @done="receipt => emit('drafted', receipt)" />
        <Actions
          v-else
          v-model="selectedStep"
          :view="{ topic_id: topic.topic_id, actions: reviewActions }"
          @done="refresh"
        />
      </section>
      <section v-else-if="topic.may_be_decided && hasRole('committee')" class="next" :aria-label="t.next">
        <h3>{{ t.decide }}</h3>
        <NewMatter :topic="topic" @started="(procedure, id) => emit('started', procedure, id)" />
      </section>
      <details v-if="isAdmitted && hasRole('committee')">
        <summary>{{ t.correctTopic }}</summary>
        <p class="soft">{{ t.declineLater }}</p>
        <Actions
          v-model="selectedCorrection"
          :view="{ topic_id: topic.topic_id, given: { title: topic.title }, actions: CORRECTIONS }"
          @done="refresh"
        />
      </details>
    </div>
  </PageLayout>
</template>

<script setup lang="ts">
import { ref } from 'vue'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url, type Url } from '../../api/routes'
import type { TopicView } from '../../api/types'
import { t } from '../../decisions/topics/words'
import { useSteps } from '../../forms/steps'
import { id } from '../../router/router'
import { account, hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import Frame from '../Frame.vue'
import Course from './Course.vue'
import Propose from './Propose.vue'
import Withdraw from './Withdraw.vue'

/** One topic: support it, and see what became of it. */
const of = id.value
const isNew = of === 'new'
const MOST = 100

/** What is not admitted yet is only in the list of its own community. */
async function find(address: Url<'/topics/{topic_id}'>): Promise<TopicView> {
  const community = account.value?.community
  const own = community ? await api.get(url('/topics/raised', { community, limit: MOST })) : null
  return own?.items.find(({ topic_id: topic }) => topic === of) ?? api.get(address)
}

const found = isNew ? null : read(() => url('/topics/{topic_id}', { topic_id: of }), { ask: find })
const subjects = read(() => '/topics/subjects')
const topic = found?.answer
const supports = ref<boolean | null>(null)
const { act, sending } = useSteps(() => void found?.refresh())

async function support() {
  const refusal = await act(url('/topics/{topic_id}/support', { topic_id: of }), {})
  if (refusal === 'supported_before') sending.error = ''
  if (!refusal || refusal === 'supported_before') supports.value = true
}

async function retract() {
  if (!(await act(url('/topics/{topic_id}/support/retraction', { topic_id: of }), {}))) supports.value = false
}

const withdraw = () => act(url('/topics/{topic_id}/withdrawal', { topic_id: of }), {})

const stateOf = ({ state, hearing_required: needsOne, hearing_id: hearing }: TopicView): string =>
  state === 'admitted' && needsOne && !hearing ? t.hearingNext : t.topicStates[state]
</script>

<template>
  <Frame back="/decide">
    <Propose v-if="!found" :subjects="subjects.answer.value?.items ?? []" />
    <Listing v-else :reading="found" :empty="false" nothing="">
      <article v-if="topic">
        <header>
          <p class="state">{{ stateOf(topic) }}</p>
          <h1>{{ topic.title }}</h1>
          <p class="soft">{{ nameOf(subjects.answer.value?.items.find(({ code }) => code === topic!.subject)) }} · {{ formatDateTime(topic.raised_at) }}</p>
        </header>
        <p class="text">{{ topic.text }}</p>
        <section v-if="topic.reason" class="card">
          <h2>{{ t.reason }}</h2>
          <p>{{ topic.reason }}</p>
        </section>
        <Course :topic="topic.topic_id" />
        <section v-if="hasRole('resident') && ['raised', 'admitted'].includes(topic.state)" class="card" aria-live="polite">
          <p><strong>{{ t.supporters(topic.supporters) }}</strong></p>
          <template v-if="supports">
            <p>{{ t.supported }}</p>
            <button type="button" class="button" :disabled="sending.busy" @click="retract">{{ t.retract }}</button>
          </template>
          <button v-else type="button" class="button main" :disabled="sending.busy" @click="support">{{ t.support }}</button>
        </section>
        <Withdraw v-if="topic.state === 'raised' && (hasRole('resident') || hasRole('committee'))" :topic-id="topic.topic_id" :busy="sending.busy" @confirmed="withdraw" />
        <ErrorMessage :error="sending.error" />
      </article>
    </Listing>
  </Frame>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-4);
}
.state {
  color: var(--river);
  font-size: var(--size-s);
  font-weight: 600;
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>

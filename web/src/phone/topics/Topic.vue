<script setup lang="ts">
import { ref, computed } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url, type Url } from '../../api/routes'
import type { TopicView } from '../../api/types'
import { t, topicStateLabel } from '../../decisions/topics/words'
import { id } from '../../router/router'
import { account, hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import Frame from '../Frame.vue'
import ProposalForm from './ProposalForm.vue'
import TopicProgress from './TopicProgress.vue'
import WithdrawButton from './WithdrawButton.vue'

// Shows a topic and its progress, and lets residents support it. `/topics/new` shows the proposal form.

const topicId = id.value
const isNew = topicId === 'new'
const PAGE_SIZE = 100

/** A topic that is not admitted yet appears only in its community's list, so look there first. */
async function fetchTopic(address: Url<'/topics/{topic_id}'>): Promise<TopicView> {
  const community = account.value?.community
  const raisedTopics = community ? await api.get(url('/topics/raised', { community, limit: PAGE_SIZE })) : null
  return raisedTopics?.items.find(({ topic_id }) => topic_id === topicId) ?? api.get(address)
}

const topicQuery = isNew ? null : useQuery(() => url('/topics/{topic_id}', { topic_id: topicId }), { ask: fetchTopic })
const subjectsQuery = useQuery(() => '/topics/subjects')
const topic = topicQuery?.data
const isSupporting = ref(false)
const sending = useAction()
const subject = computed(() => subjectsQuery.data.value?.items.find(({ code }) => code === topic?.value?.subject))

const runAndReload = (action: () => Promise<unknown>) => sending.run(action).then(() => topicQuery?.refresh())

async function support() {
  await api.post(url('/topics/{topic_id}/support', { topic_id: topicId }), {}).catch(error => {
    if (!(error instanceof Problem && error.code === 'supported_before')) throw error
  })
  isSupporting.value = true
}

async function retractSupport() {
  await api.post(url('/topics/{topic_id}/support/retraction', { topic_id: topicId }), {})
  isSupporting.value = false
}

const withdraw = () => api.post(url('/topics/{topic_id}/withdrawal', { topic_id: topicId }), {})
</script>

<template>
  <Frame back="/decide">
    <ProposalForm v-if="!topicQuery" :subjects="subjectsQuery.data.value?.items ?? []" />
    <Listing v-else :query="topicQuery" :empty="false" empty-text="">
      <article v-if="topic" class="stack">
        <header>
          <p class="state">{{ topicStateLabel(topic) }}</p>
          <h1>{{ topic.title }}</h1>
          <p class="soft">{{ nameOf(subject) }} · {{ formatDateTime(topic.raised_at) }}</p>
        </header>
        <p class="user-text">{{ topic.text }}</p>
        <section v-if="topic.reason" class="card">
          <h2>{{ t.reason }}</h2>
          <p>{{ topic.reason }}</p>
        </section>
        <TopicProgress :topic-id="topic.topic_id" />
        <section
          v-if="hasRole('resident') && ['raised', 'admitted'].includes(topic.state)"
          class="card"
          aria-live="polite"
        >
          <p>
            <strong>{{ t.supporters(topic.supporters) }}</strong>
          </p>
          <template v-if="isSupporting">
            <p>{{ t.supported }}</p>
            <button type="button" class="button" :disabled="sending.busy" @click="runAndReload(retractSupport)">
              {{ t.retract }}
            </button>
          </template>
          <button v-else type="button" class="button main" :disabled="sending.busy" @click="runAndReload(support)">
            {{ t.support }}
          </button>
        </section>
        <WithdrawButton
          v-if="topic.state === 'raised' && (hasRole('resident') || hasRole('committee'))"
          :topic-id="topic.topic_id"
          :busy="sending.busy"
          @confirmed="runAndReload(withdraw)"
        />
        <ErrorMessage :error="sending.error" />
      </article>
    </Listing>
  </Frame>
</template>

<style scoped>
.state {
  color: var(--river);
  font-size: var(--size-s);
  font-weight: 600;
}
</style>

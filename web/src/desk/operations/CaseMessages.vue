<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseMessages, Handling, Operations, TracedMessage } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { formatExactTime } from '../../time/format'
import { localized, named, words } from '../../words/words'
import { t } from './words'

/** Traces a case's messages: which service handled each, when, and after how many attempts. */
const { state } = defineProps<{ state: Operations }>()
const form = useForm({ draft: false, initial: { number: '' }, keepValues: true })
const trace = shallowRef<CaseMessages>()
const unreachableServices = computed(() => (trace.value?.silent ?? []).map(displayName).join(t.and))
const displayName = (code: string) => named(state.names, code)

async function loadTrace() {
  trace.value = undefined
  try {
    trace.value = await api.get(url('/operations/cases/{number}/messages', { number: form.values.number.trim() }))
  } catch (error) {
    throw error instanceof Problem && error.status === 404 ? new Error(t.unknownCase) : error
  }
}

function describeHandling(message: TracedMessage, { service, state: progress, at, tries, reason }: Handling): string {
  const seconds = at && ((Date.parse(at) - Date.parse(message.created_at)) / 1000).toFixed(1)
  const progressLabel = t.progress[progress]!
  const facts = [seconds ? t.after(progressLabel, seconds) : progressLabel, t.tries(tries), reason && localized(reason)]
  return [displayName(service), ...facts.filter(Boolean)].join(' ')
}
</script>

<template>
  <section class="card">
    <h2>{{ t.caseMessages }}</h2>
    <p class="soft">{{ t.caseHow }}</p>
    <AppForm :form="form" :action="loadTrace" :submit-label="t.look" secondary class="inline">
      <TextField v-model="form.values.number" :label="t.number" required />
    </AppForm>
    <p v-if="form.busy" role="status">{{ words.loading }}</p>
    <p v-else-if="trace && !trace.items.length" role="status">{{ t.noMessages }}</p>
    <p v-if="unreachableServices" role="status">{{ t.silent(unreachableServices) }}</p>
    <ol v-if="trace">
      <li v-for="message in trace.items" :key="message.id">
        <time :datetime="message.created_at">{{ formatExactTime(message.created_at) }}</time>
        <div>
          <strong>{{ displayName(message.service) }}</strong>
          {{ ' ' }}
          <code>{{ message.type }}</code>
          <p v-if="!message.sent_at" class="held">{{ t.notSent }}</p>
          <p v-else-if="message.department" class="soft">{{ t.toDepartment(displayName(message.department)) }}</p>
          <ul v-else>
            <li
              v-for="handling in message.received"
              :key="handling.service"
              :class="handling.state === 'applied' ? 'soft' : 'held'"
            >
              {{ describeHandling(message, handling) }}
            </li>
          </ul>
        </div>
      </li>
    </ol>
  </section>
</template>

<style scoped>
form {
  max-width: 28rem;
}
ol > li {
  display: flex;
  gap: var(--gap-4);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
ol div {
  min-width: 0;
  overflow-wrap: anywhere;
}
time {
  flex: none;
  font-variant-numeric: tabular-nums;
}
code {
  font-size: var(--size-s);
}
ul {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--gap-4);
}
.held {
  color: var(--lantern);
  font-weight: 600;
}
</style>

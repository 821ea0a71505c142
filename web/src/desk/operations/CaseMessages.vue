<script setup lang="ts">
import { localized } from '../../words/words'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import AppForm from '../../forms/AppForm.vue'
import { computed, shallowRef } from 'vue'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseMessages, Handling, Operations, TracedMessage } from '../../api/types'
import { formatExactTime } from '../../time/format'
import { named, words } from '../../words/words'
import { t } from './words'

/** The way of one case through the processes: each message, who has handled it, when and in how many tries. */
const { state } = defineProps<{ state: Operations }>()
const form = useForm({ draft: false, initial: { number: '' }, keepValues: true })
const found = shallowRef<CaseMessages>()
const silent = computed(() => (found.value?.silent ?? []).map(nameOf).join(t.and))
const nameOf = (code: string) => named(state.names, code)

async function look() {
  found.value = undefined
  try {
    found.value = await api.get(url('/operations/cases/{number}/messages', { number: form.values.number.trim() }))
  } catch (error) {
    throw error instanceof Problem && error.status === 404 ? new Error(t.unknownCase) : error
  }
}

function received(message: TracedMessage, { service, state: progress, at, tries, reason }: Handling): string {
  const seconds = at && ((Date.parse(at) - Date.parse(message.created_at)) / 1000).toFixed(1)
  const what = t.progress[progress]!
  const facts = [seconds ? t.after(what, seconds) : what, t.tries(tries), reason && localized(reason)]
  return [nameOf(service), ...facts.filter(Boolean)].join(' ')
}
</script>

<template>
  <section class="card">
    <h2>{{ t.caseMessages }}</h2>
    <p class="soft">{{ t.caseHow }}</p>
    <AppForm :form="form" :action="look" :submit-label="t.look" secondary class="inline">
      <TextField v-model="form.values.number" :label="t.number" required />
    </AppForm>
    <p v-if="form.busy" role="status">{{ words.loading }}</p>
    <p v-else-if="found && !found.items.length" role="status">{{ t.noMessages }}</p>
    <p v-if="silent" role="status">{{ t.silent(silent) }}</p>
    <ol v-if="found">
      <li v-for="each in found.items" :key="each.id">
        <time :datetime="each.created_at">{{ formatExactTime(each.created_at) }}</time>
        <div>
          <strong>{{ nameOf(each.service) }}</strong> <code>{{ each.type }}</code>
          <p v-if="!each.sent_at" class="held">{{ t.notSent }}</p>
          <p v-else-if="each.department" class="soft">{{ t.toDepartment(nameOf(each.department)) }}</p>
          <ul v-else>
            <li v-for="one in each.received" :key="one.service" :class="one.state === 'applied' ? 'soft' : 'held'">{{ received(each, one) }}</li>
          </ul>
        </div>
      </li>
    </ol>
  </section>
</template>

<style scoped>
h2 {
  font-size: var(--size-l);
}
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

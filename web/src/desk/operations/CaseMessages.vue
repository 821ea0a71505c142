<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { errorMessage } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseMessages, Handling, Operations, TracedMessage } from '../../api/types'
import { formatExactTime } from '../../time/format'
import { named, words } from '../../words/words'
import { t, spoken } from './words'

/** The way of one case through the processes: each message, who has handled it, when and in how many tries. */
const { state } = defineProps<{ state: Operations }>()
const number = ref('')
const found = shallowRef<CaseMessages>()
const problem = ref('')
const silent = computed(() => (found.value?.silent ?? []).map(nameOf).join(t.and))
const nameOf = (code: string) => named(state.names, code)

async function look() {
  found.value = undefined
  problem.value = words.loading
  try {
    found.value = await api.get(url('/operations/cases/{number}/messages', { number: number.value.trim() }))
    problem.value = found.value.items.length ? '' : t.noMessages
  } catch (error) {
    problem.value = error instanceof Problem && error.status === 404 ? t.unknownCase : errorMessage(error)
  }
}

function received(message: TracedMessage, { service, state: progress, at, tries, reason }: Handling): string {
  const seconds = at && ((Date.parse(at) - Date.parse(message.created_at)) / 1000).toFixed(1)
  const what = t.progress[progress]!
  const facts = [seconds ? t.after(what, seconds) : what, t.tries(tries), reason && spoken(reason)]
  return [nameOf(service), ...facts.filter(Boolean)].join(' ')
}
</script>

<template>
  <section class="card">
    <h2>{{ t.caseMessages }}</h2>
    <p class="soft">{{ t.caseHow }}</p>
    <form @submit.prevent="look">
      <label class="field"><span>{{ t.number }}</span><input v-model="number" class="input" required autocomplete="off"></label>
      <button class="button" :disabled="!number.trim()">{{ t.look }}</button>
    </form>
    <p v-if="problem" role="status">{{ problem }}</p>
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
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  gap: var(--gap-3);
}
.field {
  flex: 0 1 20rem;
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

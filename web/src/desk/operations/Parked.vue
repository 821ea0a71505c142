<script setup lang="ts">
import { computed, onScopeDispose, ref } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { ReplayParkedLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { Operations, ParkedView } from '../../api/types'
import { uuid } from '../../lib/uuid'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import { named } from '../../words/words'
import { t, spoken } from './words'

/** 搁置的消息: what no process could handle, and a way to have it handled again. */
const { state } = defineProps<{ state: Operations }>()
const EVERY_MS = 5000
const reading = read(() => '/operations/parked')
const silent = computed(() => (reading.answer.value?.silent ?? []).map(service => named(state.names, service)))
const timer = setInterval(() => void reading.refresh(), EVERY_MS)
onScopeDispose(() => clearInterval(timer))

const chosen = ref<ParkedView>()
const because = ref('')
const notice = ref('')
const sending = useAction()
let key = ''

function open(message: ParkedView) {
  chosen.value = message
  because.value = notice.value = ''
  key = uuid()
}

async function replay() {
  const { service, key: message } = chosen.value!
  await sending.run(
    async () => {
      await api.post(
        url('/operations/parked/{service}/{key}/replay', { service, key: message }),
        { because: because.value.trim() },
        { key },
      )
      chosen.value = undefined
      notice.value = t.asked
      void reading.refresh()
    },
    () => (notice.value = sending.error),
  )
}
</script>

<template>
  <section class="card">
    <h2>{{ t.parkedMessages }}</h2>
    <p class="soft">{{ t.parkedHow }}</p>
    <p v-if="notice && !chosen" role="status">{{ notice }}</p>
    <Listing :reading="reading" :empty="false" nothing="">
      <ul>
        <li v-for="each in reading.answer.value?.items" :key="each.service + each.key">
          <div>
            <strong>{{ named(state.names, each.service) }}</strong> {{ spoken(each.title) }}
            <span class="soft">{{ [formatDateTime(each.parked_at), t.waitFor(each.waiting), each.type].filter(Boolean).join(' · ') }}</span>
            <p v-if="each.obstacle && t.obstacles[each.obstacle]" class="soft">{{ t.obstacles[each.obstacle] }}</p>
          </div>
          <button v-if="!each.obstacle" type="button" class="button" @click="open(each)">{{ t.replay }}</button>
        </li>
      </ul>
      <p v-if="silent.length" role="status">{{ t.silent(silent.join(t.and)) }}</p>
    </Listing>
    <Sheet :model-value="!!chosen" :title="t.replay" @update:model-value="chosen = undefined">
      <form v-if="chosen" @submit.prevent="replay">
        <p>{{ named(state.names, chosen.service) }}: {{ spoken(chosen.title) }} <span class="soft">{{ chosen.reason }}</span></p>
        <label class="field">{{ t.because }}<input v-model="because" class="input" required v-bind="ReplayParkedLimits.because"></label>
        <p class="soft">{{ t.becauseHow }}</p>
        <p v-if="notice" role="alert">{{ notice }}</p>
        <button class="button main" :disabled="sending.busy || !because.trim()">{{ t.replay }}</button>
      </form>
    </Sheet>
  </section>
</template>

<style scoped>
h2 {
  font-size: var(--size-l);
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-2) var(--gap-4);
  padding: var(--gap-2) 0;
  border-bottom: 1px solid var(--line);
}
li div {
  flex: 1 1 18rem;
  overflow-wrap: anywhere;
}
li .soft {
  display: block;
}
form {
  display: grid;
  gap: var(--gap-4);
  justify-items: start;
}
.field {
  width: 100%;
}
</style>

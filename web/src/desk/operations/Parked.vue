<script setup lang="ts">
import { computed, onScopeDispose, ref } from 'vue'
import { read } from '../../api/answers'
import { attempt } from '../../api/attempt'
import { api } from '../../api/client'
import { ReplayParkedLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { Operations, ParkedView } from '../../api/types'
import { uuid } from '../../outbox/ids'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import { moment } from '../../words/time'
import { named } from '../../words/words'
import { said, spoken } from './words'

/** 搁置的消息: what no process could handle, and a way to have it handled again. */
const { state } = defineProps<{ state: Operations }>()
const EVERY_MS = 5000
const reading = read(() => '/operations/parked')
const silent = computed(() => (reading.answer.value?.silent ?? []).map(service => named(state.names, service)))
const timer = setInterval(() => void reading.refresh(), EVERY_MS)
onScopeDispose(() => clearInterval(timer))

const chosen = ref<ParkedView>()
const because = ref('')
const told = ref('')
const sending = attempt()
let key = ''

function open(message: ParkedView) {
  chosen.value = message
  because.value = told.value = ''
  key = uuid()
}

async function replay() {
  const { service, key: message } = chosen.value!
  await sending.run(async () => {
    await api.post(url('/operations/parked/{service}/{key}/replay', { service, key: message }), { key, body: { because: because.value.trim() } })
    chosen.value = undefined
    told.value = said.asked
    void reading.refresh()
  }, () => (told.value = sending.fault))
}
</script>

<template>
  <section class="card">
    <h2>{{ said.parkedMessages }}</h2>
    <p class="soft">{{ said.parkedHow }}</p>
    <p v-if="told && !chosen" role="status">{{ told }}</p>
    <Listing :reading="reading" :empty="false" nothing="">
      <ul>
        <li v-for="each in reading.answer.value?.items" :key="each.service + each.key">
          <div>
            <strong>{{ named(state.names, each.service) }}</strong> {{ spoken(each.title) }}
            <span class="soft">{{ [moment(each.parked_at), said.waitFor(each.waiting), each.type].filter(Boolean).join(' · ') }}</span>
            <p v-if="each.obstacle && said.obstacles[each.obstacle]" class="soft">{{ said.obstacles[each.obstacle] }}</p>
          </div>
          <button v-if="!each.obstacle" type="button" class="button" @click="open(each)">{{ said.replay }}</button>
        </li>
      </ul>
      <p v-if="silent.length" role="status">{{ said.silent(silent.join(said.and)) }}</p>
    </Listing>
    <Sheet :model-value="!!chosen" :title="said.replay" @update:model-value="chosen = undefined">
      <form v-if="chosen" @submit.prevent="replay">
        <p>{{ named(state.names, chosen.service) }}: {{ spoken(chosen.title) }} <span class="soft">{{ chosen.reason }}</span></p>
        <label class="field">{{ said.because }}<input v-model="because" class="input" required v-bind="ReplayParkedLimits.because"></label>
        <p class="soft">{{ said.becauseHow }}</p>
        <p v-if="told" role="alert">{{ told }}</p>
        <button class="button main" :disabled="sending.busy || !because.trim()">{{ said.replay }}</button>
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

<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { AskAboutOwnDataLimits } from '../../api/lengths'
import type { DataRequestView, DataWish } from '../../api/types'
import { uuid } from '../../lib/uuid'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** What I have asked about my data, and what became of it. I can ask for a correction, or for the deletion. */
const props = defineProps<{ requests: DataRequestView[] }>()
const emit = defineEmits<{ asked: [] }>()

const kind = ref<DataWish>()
const text = ref('')
const sending = useAction()
let key = ''

const waits = (wish: DataWish) =>
  props.requests.some(each => each.kind === wish && ['open', 'checked'].includes(each.state))
const offered = computed(() => (['correction', 'deletion'] as const).filter(wish => !waits(wish)))

function begin(wish?: DataWish) {
  kind.value = wish
  text.value = sending.error = ''
  key = uuid()
}

async function ask() {
  await sending.run(async () => {
    await api.post('/me/data/requests', { kind: kind.value!, text: text.value.trim() }, { key })
    begin()
    emit('asked')
  })
}
</script>

<template>
  <section>
    <h2>{{ t.requests }}</h2>
    <ul v-if="requests.length">
      <li v-for="each in requests" :key="each.request_id">
        <p><b>{{ t.kinds[each.kind] }}</b> <span class="state" :class="each.state">{{ t.states[each.state] }}</span></p>
        <p v-if="each.text">{{ each.text }}</p>
        <p v-if="each.answer" class="answer">{{ t.answer(each.answer) }}</p>
        <p class="soft">{{ formatDateTime(each.asked_at) }}</p>
      </li>
    </ul>
    <form v-if="kind" @submit.prevent="ask">
      <h3>{{ t.ask[kind] }}</h3>
      <ul v-if="kind === 'deletion'" class="what">
        <li v-for="each in t.deletion" :key="each">{{ each }}</li>
      </ul>
      <div class="field">
        <label for="asked">{{ kind === 'correction' ? t.whatIsWrong : t.remark }}</label>
        <textarea id="asked" v-model="text" class="input" rows="3" v-bind="AskAboutOwnDataLimits.text" :required="kind === 'correction'" />
      </div>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ t.send[kind] }}</button>
      <button type="button" class="button plain" @click="begin()">{{ t.cancel }}</button>
    </form>
    <div v-else class="offered">
      <button v-for="wish in offered" :key="wish" type="button" class="button" @click="begin(wish)">{{ t.ask[wish] }}</button>
    </div>
  </section>
</template>

<style scoped>
section {
  margin-top: var(--gap-6);
}
section > ul {
  margin-top: var(--gap-2);
  border-radius: var(--rounder);
  background: var(--paper);
}
section > ul > li {
  padding: var(--gap-3) var(--gap-4);
  overflow-wrap: anywhere;
}
section > ul > li + li {
  border-top: 1px solid var(--line);
}
.state {
  color: var(--ink-soft);
}
.state.open,
.state.checked {
  color: var(--lantern);
  font-weight: 600;
}
.answer {
  margin-top: var(--gap-1);
}
form,
.offered {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-3);
}
form {
  padding: var(--gap-4);
  border-radius: var(--rounder);
  background: var(--paper);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
.what {
  display: grid;
  gap: var(--gap-2);
  padding-left: var(--gap-4);
  list-style: disc;
}
</style>

<script setup lang="ts">
import { computed } from 'vue'
import { AskAboutOwnDataLimits } from '../../api/lengths'
import type { DataRequestView, DataWish } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** Lists the user's requests to correct or delete their data, and sends new ones. */
const props = defineProps<{ requests: DataRequestView[] }>()
const emit = defineEmits<{ sent: [] }>()

const form = useForm({ draft: 'data-request', initial: { kind: null as DataWish | null, text: '' } })
const { values } = form

const isPending = (kind: DataWish) =>
  props.requests.some(each => each.kind === kind && ['open', 'checked'].includes(each.state))
const availableKinds = computed(() => (['correction', 'deletion'] as const).filter(kind => !isPending(kind)))

async function send() {
  await form.post('/me/data/requests', { kind: values.kind!, text: values.text.trim() })
  emit('sent')
}
</script>

<template>
  <section>
    <h2>{{ t.requests }}</h2>
    <ul v-if="requests.length">
      <li v-for="request in requests" :key="request.request_id">
        <p>
          <b>{{ t.kinds[request.kind] }}</b>
          {{ ' ' }}
          <span class="state" :class="request.state">{{ t.states[request.state] }}</span>
        </p>
        <p v-if="request.text">{{ request.text }}</p>
        <p v-if="request.answer" class="answer">{{ t.answer(request.answer) }}</p>
        <p class="soft">{{ formatDateTime(request.asked_at) }}</p>
      </li>
    </ul>
    <AppForm
      v-if="values.kind"
      class="card"
      :form="form"
      :action="send"
      :submit-label="t.send[values.kind]"
      @cancel="form.reset"
    >
      <h3>{{ t.ask[values.kind] }}</h3>
      <ul v-if="values.kind === 'deletion'" class="what">
        <li v-for="consequence in t.deletion" :key="consequence">{{ consequence }}</li>
      </ul>
      <TextField
        id="asked"
        v-model="values.text"
        name="text"
        :label="values.kind === 'correction' ? t.whatIsWrong : t.remark"
        rows="3"
        v-bind="AskAboutOwnDataLimits.text"
        :required="values.kind === 'correction'"
      />
    </AppForm>
    <div v-else class="offered">
      <button v-for="kind in availableKinds" :key="kind" type="button" class="button" @click="values.kind = kind">
        {{ t.ask[kind] }}
      </button>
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

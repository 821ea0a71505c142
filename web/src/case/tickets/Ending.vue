<script setup lang="ts">
import { computed, nextTick, ref, useId } from 'vue'
import { useAction } from '../../api/action'
import { refreshAll } from '../../api/answers'
import { isFinal } from '../../api/call'
import { api } from '../../api/client'
import { AddTextLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import { draft } from '../../forms/legacyDraft'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import CallBack from '../calls/CallBack.vue'
import { t } from './words'

/** The hotline ends a ticket itself: its words for the city are added to the case, which is then withdrawn. */
const props = defineProps<{ view: CaseView }>()
const id = useId()
const form = draft(`ticket ${props.view.case_id}`, { way: '', text: '' }, [])
const { fields } = form
const box = ref<HTMLTextAreaElement>()
const sending = useAction()
const way = computed(() => t.endings[fields.value.way])
const mayEnd = computed(() => allows(props.view, 'withdraw'))
const isAtTriage = computed(() => props.view.state === 'reported')
const mayRing = computed(() => !props.view.confidential && (mayEnd.value || props.view.state === 'cancelled'))
const phone = () => api.post(url('/cases/{case_id}/ticket/contact', props.view))
/** Words that have arrived are not added again when the withdrawal is repeated. */
let added = ''

function choose(name: string) {
  fields.value.way = name
  void nextTick(() => box.value?.focus())
}

async function end() {
  const typed = fields.value.text.trim()
  if (!typed) return void (sending.error = t.needsWords)
  const [text, of] = [way.value!.begins + typed, { case_id: props.view.case_id }]
  if (added !== text) {
    added = ''
    await api.post(url('/cases/{case_id}/additions', of), { text })
    added = text
  }
  await api.post(url('/cases/{case_id}/withdrawal', of), {})
  added = ''
  form.clear()
  refreshAll()
}

function failed(error: unknown) {
  if (!isFinal(error)) return void (sending.error = t.endingUnsure)
  if (added) sending.error = t.notEnded(sending.error)
  refreshAll()
}
</script>

<template>
  <section v-if="mayEnd || isAtTriage || (sending.error && view.state !== 'cancelled')" class="ending unprinted">
    <form v-if="mayEnd && way" novalidate @submit.prevent="sending.run(end, failed)">
      <h3>{{ way.name }}</h3>
      <p v-if="view.danger" class="fault">{{ t.endsDanger }}</p>
      <div class="field">
        <label :for="id">{{ way.asks }}</label>
        <textarea :id="id" ref="box" v-model="fields.text" class="input" rows="3" :readonly="sending.busy" :maxlength="AddTextLimits.text.maxlength - way.begins.length" :aria-describedby="`${id}how`" />
        <p :id="`${id}how`" class="soft">{{ t.endingHow }}</p>
      </div>
      <div class="wrap">
        <button class="button main" :disabled="sending.busy">{{ way.name }}</button>
        <button type="button" class="button plain" :disabled="sending.busy" @click="fields.way = sending.error = ''">{{ t.neverMind }}</button>
      </div>
    </form>
    <template v-else-if="mayEnd">
      <p>{{ t.mayEnd }}</p>
      <div class="wrap">
        <button v-for="(each, name) in t.endings" :key="name" type="button" class="button" @click="choose(name)">{{ each.name }}</button>
      </div>
    </template>
    <p v-else-if="isAtTriage">{{ t.dispatcherEnds }}</p>
    <ErrorMessage :error="sending.error" />
  </section>
  <CallBack v-if="mayRing" class="unprinted" :label="t.ringCaller" :reveal="phone" />
</template>

<style scoped>
.ending,
form {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr);
}
.ending {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--river-pale);
}
</style>

<script setup lang="ts">
import { refreshAll } from '../../api/query'
import { computed, nextTick, ref } from 'vue'
import { errorMessage } from '../../api/action'
import { isFinalRefusal } from '../../api/call'
import { api } from '../../api/client'
import { AddTextLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { useStepTaken } from '../../steps/taken'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import BarButtons from '../bar/BarButtons.vue'
import BarForm from '../bar/BarForm.vue'
import CallBack from '../calls/CallBack.vue'
import { t } from './words'

/** Lets the hotline end a ticket: the reply to the city is added to the case, which is then withdrawn. */
const props = defineProps<{ view: CaseView }>()
const reportStep = useStepTaken()
const form = useForm({ draft: `ticket ${props.view.case_id}`, initial: { way: '', text: '' } })
const { values } = form
const textField = ref<{ focus(): void }>()
/** The texts for the chosen way to end the ticket. `begins` opens the reply to the city. */
const ending = computed(() => t.endings[values.way])
const canEnd = computed(() => allows(props.view, 'withdraw'))
const isAtTriage = computed(() => props.view.state === 'reported')
const canCallBack = computed(() => !props.view.confidential && (canEnd.value || props.view.state === 'cancelled'))
const revealPhone = () => api.post(url('/cases/{case_id}/ticket/contact', props.view))

function chooseEnding(name: string) {
  values.way = name
  void nextTick(() => textField.value?.focus())
}

async function endTicket() {
  let isReplyAdded = false
  try {
    await form.post(url('/cases/{case_id}/additions', props.view), { text: ending.value!.begins + values.text.trim() })
    isReplyAdded = true
    await form.post(url('/cases/{case_id}/withdrawal', props.view), {})
    reportStep()
  } catch (error) {
    if (!isFinalRefusal(error)) throw error
    refreshAll()
    throw isReplyAdded ? new Error(t.notEnded(errorMessage(error))) : error
  }
}
</script>

<template>
  <section v-if="canEnd || isAtTriage || (form.error && view.state !== 'cancelled')" class="ending unprinted">
    <BarForm v-if="canEnd && ending">
      <AppForm :form="form" :action="endTicket" :submit-label="ending.name" @cancel="values.way = form.error = ''">
        <h3>{{ ending.name }}</h3>
        <p v-if="view.danger" class="fault">{{ t.endsDanger }}</p>
        <TextField
          ref="textField"
          v-model="values.text"
          name="text"
          :label="ending.asks"
          :hint="`${ending.goes} ${t.endingHow}`"
          rows="3"
          :readers="AddTextLimits.text.readers"
          :maxlength="AddTextLimits.text.maxlength - ending.begins.length"
          required
        />
      </AppForm>
    </BarForm>
    <template v-if="canEnd">
      <p>{{ t.mayEnd }}</p>
      <BarButtons v-if="!ending">
        <button
          v-for="(option, name) in t.endings"
          :key="name"
          type="button"
          class="button"
          @click="chooseEnding(name)"
        >
          {{ option.name }}
        </button>
      </BarButtons>
    </template>
    <p v-else-if="isAtTriage">{{ t.dispatcherEnds }}</p>
    <ErrorMessage v-if="!canEnd" :error="form.error" />
  </section>
  <CallBack v-if="canCallBack" class="unprinted" :label="t.ringCaller" :reveal="revealPhone" />
</template>

<style scoped>
.ending {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--river-pale);
}
</style>

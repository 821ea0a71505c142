<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { api } from '../../api/client'
import { AnswerOutcomeLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { MergedOutcome } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import TextField from '../../forms/TextField.vue'
import { useStepTaken } from '../../steps/taken'
import { formatDateTime } from '../../time/format'
import { words } from '../../words/words'
import CallBack from '../calls/CallBack.vue'
import { useNames } from '../names'
import InPhoneBar from '../own/InPhoneBar.vue'
import { formatScore } from '../timeline'
import { t } from './words'

/** The result for a merged report, and the form in which its reporter, or whoever rings, says if it is fixed. */
const props = defineProps<{ caseId: string; outcome: MergedOutcome; isOwn?: boolean; hasCaller: boolean }>()
const emit = defineEmits<{ done: [fixed: boolean | null] }>()
const reportStep = useStepTaken()

const names = useNames(() => props.outcome)
const form = useForm({ draft: `outcome ${props.caseId}`, initial: { choice: '', score: 0, reason: '' } })
const { values } = form
const isChanging = ref(false)
const isNoted = ref(false)
const choices = computed(() => props.outcome.actions ?? [])
const labels = computed<Record<string, string>>(() => ({
  fixed: words.solved,
  not_fixed: words.notSolved,
  call: t.nobody,
}))
const question = computed(() => (props.isOwn ? t.ask : t.askCaller))
const summary = computed(() => {
  const { department, category } = props.outcome
  const at = props.outcome.finished_at!
  if (!department || !category) return t.done(formatDateTime(at))
  return t.doneBy(names.department(department, at), names.category(category, at), formatDateTime(at))
})
const reveal = () => api.post(url('/cases/{case_id}/outcome/contact', { case_id: props.caseId }))

const asksReason = computed(() => values.choice === 'not_fixed' || (values.choice === 'fixed' && !!values.score))

const formId = `outcome-form-${props.caseId}`
const formComponent = ref<{ $el: HTMLElement }>()

/** Focus the choice after it has moved from the phone's bar into the form. */
async function followChoice() {
  await nextTick()
  formComponent.value?.$el.querySelector<HTMLElement>('[name=fixed]:checked')?.focus({ preventScroll: true })
  formComponent.value?.$el.scrollIntoView({ block: 'nearest' })
}

async function submit() {
  const fixed = values.choice === 'call' ? null : values.choice === 'fixed'
  const staffChannel = props.hasCaller ? 'phone' : 'door'
  await form.post(url('/cases/{case_id}/outcome', { case_id: props.caseId }), {
    fixed,
    channel: props.isOwn ? 'app' : staffChannel,
    score: fixed && values.score ? values.score : null,
    reason: asksReason.value ? values.reason.trim() : '',
  })
  isChanging.value = false
  isNoted.value = fixed === null
  emit('done', fixed)
  reportStep()
}
</script>

<template>
  <div class="stack">
    <p v-if="outcome.result">{{ outcome.result }}</p>
    <p :class="{ soft: outcome.result }">{{ summary }}</p>
    <p v-if="outcome.fixed" role="status">
      <strong>{{ outcome.score ? [t.confirmed, formatScore(outcome.score)].join(' · ') : t.confirmed }}</strong>
    </p>
    <template v-if="choices.length">
      <button
        v-if="outcome.fixed && !isChanging && !values.choice"
        type="button"
        class="button unprinted"
        @click="isChanging = true"
      >
        {{ t.change }}
      </button>
      <AppForm v-else :id="formId" ref="formComponent" class="unprinted" :form="form" :action="submit">
        <CallBack v-if="hasCaller && choices.includes('call')" :label="t.call" :reveal="reveal" />
        <FormField :label="question" group>
          <InPhoneBar :stays="!!values.choice">
            <div class="choice" @change="followChoice">
              <label v-for="choice in choices" :key="choice">
                <input
                  v-model="values.choice"
                  class="unseen"
                  type="radio"
                  :form="formId"
                  name="fixed"
                  :value="choice"
                />
                <span class="button">{{ labels[choice] }}</span>
              </label>
            </div>
          </InPhoneBar>
        </FormField>
        <FormField v-if="values.choice === 'fixed'" :label="t.score" group>
          <div class="scores">
            <label v-for="(score, index) in words.scores" :key="score">
              <input v-model="values.score" class="unseen" type="radio" name="score" :value="index + 1" />
              <span class="button">{{ score }}</span>
            </label>
          </div>
        </FormField>
        <TextField
          v-if="asksReason"
          :id="`outcome-${caseId}`"
          v-model="values.reason"
          name="reason"
          :label="values.choice === 'fixed' ? t.scoreReason : t.reason"
          rows="2"
          v-bind="AnswerOutcomeLimits.reason"
        ></TextField>
        <p class="soft" role="status">{{ isNoted ? t.noted : t.how(formatDateTime(outcome.until!)) }}</p>
        <template v-if="values.choice" #buttons="{ disabled }">
          <InPhoneBar>
            <button :form="formId" class="button main" :disabled="disabled">{{ words.send }}</button>
          </InPhoneBar>
        </template>
      </AppForm>
    </template>
    <p v-else-if="isOwn" class="soft">{{ t.reportAgain }}</p>
  </div>
</template>

<style scoped>
form {
  scroll-margin-bottom: 9rem;
}
.scores {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
</style>

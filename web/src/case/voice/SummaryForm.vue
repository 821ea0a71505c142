<script setup lang="ts">
import { computed, inject, onScopeDispose, ref } from 'vue'
import { AddTextLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { useStepTaken } from '../../steps/taken'
import { HEARING, summaryDraft, type Hearing } from './hearing'
import { useSeen } from './seen'
import { t } from './words'

/** Shows the automatic transcript of a report's recordings, and asks staff for a summary until there is one. */
const props = defineProps<{ view: CaseView }>()
const emit = defineEmits<{ done: [] }>()
const reportStep = useStepTaken()

/** About this many characters fit on a line of the field. */
const LINE_LENGTH = 16

const transcripts = computed(() => props.view.transcripts ?? [])
const unheard = computed(() => transcripts.value.filter(each => each.unheard))
const machineText = computed(() => unheard.value.map(({ text }) => text).join('\n'))
const needsSummary = computed(
  () =>
    !props.view.mine &&
    allows(props.view, 'add_text') &&
    (!!machineText.value || !!props.view.unheard || !props.view.additions?.some(({ role }) => role !== 'reporter')),
)
const sounds = computed(() => props.view.evidence.filter(({ kind }) => kind === 'sound'))
/** Whether a recording has no transcript. Accepting the others would wrongly mark it as heard. */
const isIncomplete = computed(() => sounds.value.length > transcripts.value.length)

/** The field follows the transcript until it is edited, and never changes under the cursor. */
const textAtFocus = ref<string>()
const form = useForm({
  draft: summaryDraft(props.view.case_id),
  initial: () => ({ text: textAtFocus.value ?? machineText.value }),
})
const isMachineText = computed(() => !!machineText.value && form.values.text === machineText.value)
const isInField = computed(() => needsSummary.value && isMachineText.value)
const rows = computed(() =>
  Math.max(
    2,
    form.values.text.split('\n').reduce((sum, line) => sum + Math.ceil(line.length / LINE_LENGTH), 0),
  ),
)

/**
 * Whether the text comes before the player, which could push it off a short screen. Fixed at first, to avoid a jump.
 */
const standsFirst = needsSummary.value && !!machineText.value
const element = ref<HTMLElement>()
const isLoaded = ref(false)
void form.loaded.then(() => (isLoaded.value = true))
const openHearing = inject(HEARING, null)
const { isSeen, bringIntoView } = useSeen(
  () => (openHearing ? machineText.value : ''),
  () => (isLoaded.value && element.value?.querySelector('textarea')) || undefined,
)
const heard = computed(() =>
  needsSummary.value && isSeen.value && !(isMachineText.value && isIncomplete.value) ? form.values.text.trim() : '',
)
const hearing: Hearing = {
  isUnseen: () => needsSummary.value && !!machineText.value && !isSeen.value,
  bringIntoView,
  words: () => heard.value,
}
if (openHearing) openHearing.value = hearing
onScopeDispose(() => {
  if (openHearing?.value === hearing) openHearing.value = undefined
})

const hint = computed(() => {
  if (props.view.confidential) return t.lineHowConfidential
  if (!machineText.value) return t.lineHow
  if (isMachineText.value && isIncomplete.value) return t.incomplete
  return heard.value ? t.goesWithCategory : t.checkTranscript
})

/** Leave the field on Enter or Escape, because the triage shortcuts do not work while it has the focus. */
function leaveField(event: KeyboardEvent) {
  if (!openHearing || !machineText.value || event.isComposing) return
  event.preventDefault()
  ;(event.target as HTMLElement).blur()
}

async function save() {
  const text = form.values.text.trim()
  if (!text) throw new FieldErrors({ text: t.needsLine })
  await form.post(url('/cases/{case_id}/additions', props.view), { text })
  reportStep()
  emit('done')
}
</script>

<template>
  <div v-if="needsSummary || transcripts.length" ref="element" class="summary" :class="{ first: standsFirst }">
    <AppForm v-if="needsSummary" :form="form" :action="save" :submit-label="t.save" secondary class="unprinted">
      <TextField
        v-model="form.values.text"
        name="text"
        :label="isMachineText ? t.lineByMachine : t.line"
        :hint="hint"
        :rows="rows"
        v-bind="AddTextLimits.text"
        @focus="textAtFocus = machineText"
        @blur="textAtFocus = undefined"
        @keydown.enter.exact="leaveField"
        @keydown.esc="leaveField"
      />
    </AppForm>
    <p v-for="each in isInField ? [] : transcripts" :key="each.media_id" class="soft user-text">
      <strong>{{ t.byMachine }}</strong>
      {{ each.text }}
    </p>
  </div>
</template>

<style scoped>
.summary {
  display: grid;
  align-content: start;
  gap: var(--gap-2);
}
.first {
  order: -1;
}
</style>

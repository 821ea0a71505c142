<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { FailCheckLimits, PassCheckLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { CaseView, Point } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { mapLink } from '../../map/link'
import Photos from '../../media/Photos.vue'
import { waiting } from '../../outbox/outbox'
import { offsetInMetres, formatDirections, currentPosition } from '../../place/geolocation'
import { navigate } from '../../router/router'
import { t as stepWords } from '../../steps/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { addedSinceResult, type TimelineLine } from '../timeline'
import { t as caseWords } from '../words'
import AddedSince from './AddedSince.vue'
import { t } from './words'

/** 核查: the grid worker's on-site check of a result. Works offline. */
const props = defineProps<{ case: CaseView; lines: TimelineLine[] }>()

const form = useForm({
  draft: `check ${props.case.case_id}`,
  initial: {
    passes: null as boolean | null,
    /** Why the check fails. */
    reason: '',
    /** Why it passes despite an objection. */
    whyPass: '',
    /** Why the checker is not on site; null while that field is hidden. */
    afar: null as string | null,
    /** Where the check was first submitted. */
    madeAt: null as Point | null,
  },
  files: ['evidence'],
})
const { values, files } = form
const position = ref<Point | null>(null)
const isQueued = computed(() =>
  waiting.value.some(({ caseId, kind }) => caseId === props.case.case_id && ['check', 'failCheck'].includes(kind)),
)
const addedSince = computed(() => addedSinceResult(props.lines))
const passesDespiteObjection = computed(() => !!values.passes && addedSince.value.length > 0)
const whyPassLabel = computed(() => stepWords.fields['pass_check.reason']!)
const directions = computed(
  () => position.value && props.case.point && formatDirections(position.value, props.case.point),
)
const mapUrl = computed(() => props.case.point && mapLink(props.case.point))
onMounted(async () => (position.value = await currentPosition()))

/** The server's limit, checked here too because an offline phone would learn of the refusal too late. */
const MAX_DISTANCE_M = 200

async function isOnSite(): Promise<boolean> {
  const isNear = () =>
    !!position.value && Math.hypot(...offsetInMetres(position.value, props.case.point!)) <= MAX_DISTANCE_M
  const needsPoint = props.case.actions?.some(({ step, needs }) => step === 'pass_check' && needs?.includes('point'))
  if (!needsPoint || !props.case.point || isNear()) return true
  // The page may have been opened on the way there.
  position.value = (await currentPosition()) ?? position.value
  return isNear()
}

async function submit() {
  const { passes, reason, whyPass, afar } = values
  if (!files.evidence.length) throw new Error(t.needsPhoto)
  if (!passes && !reason.trim()) throw new FieldErrors({ reason: words.needsWords })
  if (passesDespiteObjection.value && !whyPass.trim()) throw new FieldErrors({ whyPass: t.needsWhyPass })
  // Editing a queued check keeps its original position.
  position.value = values.madeAt ?? position.value
  if (!afar?.trim() && !(await isOnSite())) {
    values.afar ??= ''
    throw new Error(position.value ? caseWords.tooFar : t.noPosition)
  }
  values.madeAt = position.value
  await form.enqueue({
    kind: passes ? 'check' : 'failCheck',
    path: url(passes ? '/cases/{case_id}/checks' : '/cases/{case_id}/checks/failed', props.case),
    title: caseTitle(props.case.text, props.case),
    caseId: props.case.case_id,
    body: {
      ...(position.value && { point: position.value }),
      ...(!passes && { reason: reason.trim() }),
      ...(passesDespiteObjection.value && { reason: whyPass.trim() }),
      ...(afar?.trim() && { afar_reason: afar.trim() }),
    },
    times: { done_at: Date.now() },
    shots: files,
  })
  navigate('/checks')
}
</script>

<template>
  <AppForm
    v-if="!isQueued"
    class="card"
    :form="form"
    :action="submit"
    :submit-label="words.send"
    :disabled="values.passes === null"
  >
    <h2>{{ t.checkAsk }}</h2>
    <p v-if="directions || mapUrl" class="way">
      <span v-if="directions">{{ directions }}</span>
      <a v-if="mapUrl" :href="mapUrl" target="_blank" rel="noreferrer">{{ caseWords.openMap }}</a>
    </p>
    <Photos v-model="files.evidence" :label="caseWords.checkHow" />
    <AddedSince :added="addedSince" />
    <div class="choice" role="radiogroup" :aria-label="t.checkAsk">
      <label>
        <input v-model="values.passes" class="unseen" type="radio" name="passes" :value="true" />
        <span class="button">{{ t.passes }}</span>
      </label>
      <label>
        <input v-model="values.passes" class="unseen" type="radio" name="passes" :value="false" />
        <span class="button">{{ t.fails }}</span>
      </label>
    </div>
    <ErrorMessage v-if="passesDespiteObjection" :error="t.passDespite" />
    <TextField
      v-if="passesDespiteObjection"
      id="why-pass"
      v-model="values.whyPass"
      name="whyPass"
      :label="whyPassLabel"
      rows="2"
      v-bind="PassCheckLimits.reason"
    />
    <TextField
      v-if="values.passes === false"
      id="reason"
      v-model="values.reason"
      name="reason"
      :label="t.whatIsLeft"
      rows="3"
      v-bind="FailCheckLimits.reason"
    />
    <button v-if="values.afar === null" type="button" class="button plain" @click="values.afar = ''">
      {{ t.notThere }}
    </button>
    <TextField
      v-else
      id="afar"
      v-model="values.afar"
      :label="position ? t.whyAfar : t.whyNoPosition"
      rows="2"
      v-bind="PassCheckLimits.afar_reason"
    />
  </AppForm>
</template>

<style scoped>
.way {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 var(--gap-3);
}
</style>

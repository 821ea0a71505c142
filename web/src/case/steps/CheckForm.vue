<script setup lang="ts">
import { MapPin } from '@lucide/vue'
import { computed, defineAsyncComponent, nextTick, ref, watch } from 'vue'
import { FailCheckLimits, PassCheckLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { CaseView, Point } from '../../api/types'
import { todayPath } from '../../care/round/link'
import { caseTitle } from '../../district/caseTitle'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { mapLink } from '../../map/link'
import Photos from '../../media/Photos.vue'
import { useUnseen } from '../../outbox/unseen'
import { formatDirections } from '../../place/geolocation'
import { navigate } from '../../router/router'
import { t as stepWords } from '../../steps/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { usePageClass } from '../../ui/pageClass'
import { words } from '../../words/words'
import { addedSinceResult, type TimelineLine } from '../timeline'
import AddedSince from './AddedSince.vue'
import { useCheckPosition } from './checkPosition'
import { t } from './words'

/** 核查: the grid worker's on-site check of a result. Works offline. */
const props = defineProps<{ case: CaseView; lines: TimelineLine[] }>()

const FailedBuildings = defineAsyncComponent(() => import('../../incident/FailedBuildings.vue'))

const form = useForm({
  draft: `check ${props.case.case_id}`,
  initial: {
    passes: null as boolean | null,
    /** Why the check fails. */
    reason: '',
    /** Where the check of an incident fails. */
    stillAffected: [] as string[],
    /** Why it passes despite an objection. */
    whyPass: '',
    /** Why the checker is not on site. */
    afar: null as string | null,
    /** Where the check was first submitted. */
    madeAt: null as Point | null,
  },
  files: ['evidence'],
})
const { values, files } = form
usePageClass('has-sticky-buttons')
const { position, isLocating, needsReason, locate } = useCheckPosition(
  () => props.case,
  () => values.madeAt,
)
const unseen = useUnseen()
const isQueued = computed(() =>
  unseen.value.some(({ caseId, kind }) => caseId === props.case.case_id && ['check', 'failCheck'].includes(kind)),
)
const addedSince = computed(() => addedSinceResult(props.lines))
const passesDespiteObjection = computed(() => !!values.passes && addedSince.value.length > 0)
const whyPassLabel = computed(() => stepWords.fields['pass_check.reason']!)
const directions = computed(
  () => position.value && props.case.point && formatDirections(position.value, props.case.point),
)
const mapUrl = computed(() => props.case.point && mapLink(props.case.point))
const hasLocated = ref(false)
const asksReason = computed(() => needsReason.value && hasLocated.value)
const positionText = computed(() => {
  if (asksReason.value && !position.value) return t.noPosition
  return directions.value || (isLocating.value ? t.locating : '')
})
void locate().then(() => (hasLocated.value = true))
// Locate again when a photo is added, because the page may have been opened on the way to the site.
watch(() => files.evidence.length, locate)

async function submit() {
  const { passes, reason, whyPass } = values
  const afar = values.afar?.trim()
  if (!files.evidence.length) throw new Error(t.needsPhoto)
  if (!passes && !reason.trim()) throw new FieldErrors({ reason: words.needsWords })
  if (passesDespiteObjection.value && !whyPass.trim()) throw new FieldErrors({ whyPass: t.needsWhyPass })
  if (needsReason.value && !afar) {
    await locate()
    hasLocated.value = true
    await nextTick()
    if (needsReason.value) throw new FieldErrors({ afar: t.needsAfar })
  }
  values.madeAt = position.value
  await form.enqueue({
    kind: passes ? 'check' : 'failCheck',
    path: url(passes ? '/cases/{case_id}/checks' : '/cases/{case_id}/checks/failed', props.case),
    title: caseTitle(props.case.excerpt || props.case.text, props.case),
    caseId: props.case.case_id,
    body: {
      ...(position.value && { point: position.value }),
      ...(!passes && { reason: reason.trim() }),
      ...(!passes && values.stillAffected.length && { still_affected: values.stillAffected }),
      ...(passesDespiteObjection.value && { reason: whyPass.trim() }),
      ...(afar && { afar_reason: afar }),
    },
    times: { done_at: Date.now() },
    shots: files,
  })
  navigate(todayPath())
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
    <Photos v-model="files.evidence" :label="files.evidence.length ? t.takeAnother : t.takePhoto" compact />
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
    <FailedBuildings
      v-if="values.passes === false && props.case.incident_id === props.case.case_id"
      :id="props.case.case_id"
      v-model="values.stillAffected"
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
    <p v-if="asksReason || directions || mapUrl" class="way" :class="{ lacking: asksReason }">
      <MapPin v-if="positionText" />
      <span role="status">{{ positionText }}</span>
      <button v-if="asksReason" type="button" class="button plain" :disabled="isLocating" @click="locate">
        {{ t.locateAgain }}
      </button>
      <a v-if="mapUrl" class="button plain" :href="mapUrl" target="_blank" rel="noreferrer">{{ t.map }}</a>
    </p>
    <TextField
      v-if="asksReason"
      id="afar"
      v-model="values.afar"
      name="afar"
      :label="position ? t.whyAfar : t.whyNoPosition"
      v-bind="PassCheckLimits.afar_reason"
    />
  </AppForm>
</template>

<style scoped>
.card {
  gap: var(--gap-3);
  padding-block: var(--gap-3);
}
h2 {
  margin: 0;
  font-size: var(--size-m);
}
.card :deep(.shot > :first-child),
.card :deep(.camera:not(.compact)) {
  height: 4.5rem;
  min-height: 0;
}
.card > :deep(.form-buttons) {
  position: sticky;
  bottom: calc(var(--below, 0px) + var(--gap-2));
}
.way {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--gap-1);
  margin-block: calc(-1 * var(--gap-2));
  color: var(--ink-soft);
  font-size: var(--size-s);
}
.way > span {
  flex: 1 1 6rem;
}
.way > .button {
  padding: 0 var(--gap-2);
}
.lacking {
  color: var(--lantern);
}
</style>

<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { FailCheckLimits, PassCheckLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { CaseView, Point } from '../../api/types'
import { caseTitle } from '../../district/title'
import { draft } from '../../forms/legacyDraft'
import { mapLink } from '../../map/link'
import Photos from '../../media/Photos.vue'
import { filesInProgress } from '../../media/progress'
import { enqueue, waiting } from '../../outbox/outbox'
import { offset, wayTo, currentPosition } from '../../place/geolocation'
import { navigate } from '../../router/router'
import { t as forms } from '../../steps/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { addedSinceResult, type Line } from '../story'
import { t as ofCase } from '../words'
import AddedSince from './AddedSince.vue'
import { t } from './words'

/** 核查: the grid worker looks at the place and says whether it has been done. */
const props = defineProps<{ case: CaseView; lines: Line[] }>()

const form = draft(
  `check ${props.case.case_id}`,
  {
    passes: null as boolean | null,
    reason: '',
    whyPass: '',
    afar: null as string | null,
    madeAt: null as Point | null,
  },
  ['evidence'],
)
const { fields, shots } = form
const here = ref<Point | null>(null)
const fault = ref('')
const isKept = computed(() =>
  waiting.value.some(({ caseId, kind }) => caseId === props.case.case_id && ['check', 'failCheck'].includes(kind)),
)
const addedSince = computed(() => addedSinceResult(props.lines))
const isOverruling = computed(() => !!fields.value.passes && addedSince.value.length > 0)
const whyPassLabel = computed(() => forms.fields['pass_check.reason'])
const way = computed(() => here.value && props.case.point && wayTo(here.value, props.case.point))
const map = computed(() => props.case.point && mapLink(props.case.point))
onMounted(async () => (here.value = await currentPosition()))

/** How near the system wants a check to be made; it would refuse one from afar only once the phone has a network. */
const REACH_M = 200

async function isAtThePlace(): Promise<boolean> {
  const isNear = () => !!here.value && Math.hypot(...offset(here.value, props.case.point!)) <= REACH_M
  const needsPoint = props.case.actions?.some(({ step, needs }) => step === 'pass_check' && needs?.includes('point'))
  if (!needsPoint || !props.case.point || isNear()) return true
  // The page may have been opened on the way there.
  here.value = (await currentPosition()) ?? here.value
  return isNear()
}

async function submit() {
  const { passes, reason, whyPass, afar } = fields.value
  fault.value = ''
  if (passes === null) return
  if (!shots.value.evidence!.length) fault.value = t.needsPhoto
  else if (!passes && !reason.trim()) fault.value = words.needsWords
  else if (isOverruling.value && !whyPass.trim()) fault.value = t.needsWhyPass
  if (fault.value) return
  // A check that is edited before it is sent was still made where it was first kept.
  here.value = fields.value.madeAt ?? here.value
  if (!afar?.trim() && !(await isAtThePlace())) {
    fields.value.afar ??= ''
    fault.value = here.value ? ofCase.tooFar : t.noPosition
    return
  }
  fields.value.madeAt = here.value
  await enqueue({
    kind: passes ? 'check' : 'failCheck',
    path: url(passes ? '/cases/{case_id}/checks' : '/cases/{case_id}/checks/failed', props.case),
    title: caseTitle(props.case.text, props.case.category),
    caseId: props.case.case_id,
    body: {
      ...(here.value && { point: here.value }),
      ...(!passes && { reason: reason.trim() }),
      ...(isOverruling.value && { reason: whyPass.trim() }),
      ...(afar?.trim() && { afar_reason: afar.trim() }),
    },
    times: { done_at: Date.now() },
    shots: shots.value,
    draft: form,
  })
  navigate('/checks')
}
</script>

<template>
  <form v-if="!isKept" class="card" novalidate @submit.prevent="submit">
    <h2>{{ t.checkAsk }}</h2>
    <p v-if="way || map" class="way">
      <span v-if="way">{{ way }}</span>
      <a v-if="map" :href="map" target="_blank" rel="noreferrer">{{ ofCase.openMap }}</a>
    </p>
    <Photos v-model="shots.evidence!" :label="ofCase.checkHow" />
    <AddedSince :added="addedSince" />
    <div class="choice" role="radiogroup" :aria-label="t.checkAsk">
      <label><input v-model="fields.passes" class="unseen" type="radio" name="passes" :value="true"><span class="button">{{ t.passes }}</span></label>
      <label><input v-model="fields.passes" class="unseen" type="radio" name="passes" :value="false"><span class="button">{{ t.fails }}</span></label>
    </div>
    <div v-if="isOverruling" class="field">
      <p class="fault" role="alert">{{ t.passDespite }}</p>
      <label for="why-pass">{{ whyPassLabel }}</label>
      <textarea id="why-pass" v-model="fields.whyPass" class="input" rows="2" v-bind="PassCheckLimits.reason" />
    </div>
    <div v-if="fields.passes === false" class="field">
      <label for="reason">{{ t.whatIsLeft }}</label>
      <textarea id="reason" v-model="fields.reason" class="input" rows="3" v-bind="FailCheckLimits.reason" />
    </div>
    <button v-if="fields.afar === null" type="button" class="button plain" @click="fields.afar = ''">{{ t.notThere }}</button>
    <div v-else class="field">
      <label for="afar">{{ here ? t.whyAfar : t.whyNoPosition }}</label>
      <textarea id="afar" v-model="fields.afar" class="input" rows="2" v-bind="PassCheckLimits.afar_reason" />
    </div>
    <ErrorMessage :error="fault" />
    <button class="button main" :disabled="fields.passes === null || filesInProgress > 0">{{ words.send }}</button>
  </form>
</template>

<style scoped>
.way {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 var(--gap-3);
}
</style>

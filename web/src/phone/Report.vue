<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { afterPageLoads } from '../api/pageLoad'
import AppForm from '../forms/AppForm.vue'
import { FieldErrors } from '../forms/form'
import ActiveIncidents from '../incident/ActiveIncidents.vue'
import { neighbourhood } from '../place/neighbourhood'
import { resolveGrid, resolvePoint } from '../place/place'
import { navigate } from '../router/router'
import { account, refreshReferenceData } from '../session/session'
import { isElder } from '../ui/elder'
import EmergencyLine from '../ui/EmergencyLine.vue'
import { usePageClass } from '../ui/pageClass'
import PrivacyLink from '../ui/PrivacyLink.vue'
import Sheet from '../ui/Sheet.vue'
import { words } from '../words/words'
import Frame from './Frame.vue'
import Composer from './report/Composer.vue'
import DangerRow from './report/DangerRow.vue'
import { provideReport } from './report/state'
import MoreRow from './report/MoreRow.vue'
import { preloadOfflineParts } from './report/offlineParts'
import PlaceRow from './report/PlaceRow.vue'
import SecrecyRow from './report/SecrecyRow.vue'
import { sendReport, validateReport } from './report/submission'
import { t } from './report/words'

// The form in which residents, guests and grid workers report a problem.

const SimilarReports = defineAsyncComponent(() => import('../case/SimilarReports.vue'))
const ContactStep = defineAsyncComponent(() => import('../signin/guest/ContactStep.vue'))

const report = provideReport()
const { form, values, update, correctedKey, isSettled, hasContent } = report
// The steps after the form must open even if the network is gone by then.
if (!account.value) Promise.all([refreshReferenceData(), import('../signin/guest/ContactStep.vue')]).catch(() => {})
void afterPageLoads().then(preloadOfflineParts)

const composer = ref<InstanceType<typeof Composer>>()
const isContactStepOpen = ref(false)
const errors = computed(() => validateReport(report))
// An error can be resolved in another field, for example by adding a photo.
watch(errors, () => {
  if (Object.values(form.fieldErrors).some(Boolean)) form.fieldErrors = errors.value ?? {}
})

const send = async () => navigate(`/sent/${await sendReport(report)}`, 'replaceState')

/** Send the report. A signed-out visitor gets the contact step first; returning false keeps the draft. */
function submit() {
  if (errors.value) throw new FieldErrors(errors.value)
  if (account.value) return send()
  isContactStepOpen.value = true
  return false
}

/** Joining a similar report keeps any text and files as a draft. */
function onJoined() {
  if (hasContent.value) values.joined = true
  else form.reset()
}

usePageClass('has-sticky-buttons')
</script>

<template>
  <Frame :title="t.title" :back="correctedKey ? '/records' : '/'" bare>
    <AppForm :form="form" :action="submit" :submit-label="words.report" class="report">
      <ActiveIncidents
        :place="resolveGrid(values) ?? (values.forOther ? null : neighbourhood)"
        :draft="values"
        @changed="update"
      />
      <div v-if="values.joined && !correctedKey" class="card" role="status">
        <p>{{ t.joinedDraft }}</p>
        <button type="button" class="button" @click="form.reset()">{{ t.clearDraft }}</button>
      </div>
      <Composer ref="composer" />
      <DangerRow v-if="!isSettled" />
      <div class="card rows">
        <PlaceRow />
        <SecrecyRow v-if="!isSettled && !isElder" />
        <MoreRow :recorder="composer?.recorder" />
      </div>
      <div v-if="!values.danger" class="first-advice">
        <p v-for="line in words.firstAdvice" :key="line" class="soft">{{ line }}</p>
        <EmergencyLine :advice="t.ringFirst" />
      </div>
      <SimilarReports
        v-if="account && !correctedKey && !isSettled && !values.complaint && !values.incident"
        :category="values.category"
        :point="resolvePoint(values)"
        :grid="resolveGrid(values)"
        :text="values.text"
        @joined="onJoined"
      />
      <div class="foot">
        <p class="wrap soft">
          <template v-if="account && !isElder">{{ t.worksOffline }}</template>
          <PrivacyLink />
        </p>
      </div>
    </AppForm>
    <Sheet v-if="!account" v-model="isContactStepOpen" :title="t.lastStep">
      <ContactStep :anonymous="values.anonymous" :send="send" />
    </Sheet>
  </Frame>
</template>

<style scoped>
/* The form fills the screen below the header, so that its button is at the bottom. */
.report {
  display: flex;
  flex-direction: column;
  gap: var(--gap-3);
  min-height: calc(100vh - var(--above) - min(4.5rem, 80px));
  margin-bottom: calc(-1 * var(--gap-6));
}
.report :deep(.card.rows .item-row.item-row) {
  min-height: 3.5rem;
  padding-top: var(--gap-1);
  padding-bottom: var(--gap-1);
}
.first-advice {
  margin-bottom: calc(-1 * var(--gap-3));
}
.first-advice p {
  font-size: var(--size-s);
}
.foot {
  margin: auto 0 calc(-1 * var(--gap-3));
}
.foot > .wrap {
  justify-content: center;
  gap: 0;
}
.report > :deep(.form-buttons) {
  position: sticky;
  bottom: env(safe-area-inset-bottom);
  z-index: 1;
  padding: var(--gap-2) 0 var(--gap-3);
  background: var(--ground);
  font-size: var(--size-l);
}
</style>

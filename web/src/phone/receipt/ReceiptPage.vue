<script setup lang="ts">
import { Check, Clock, TriangleAlert } from '@lucide/vue'
import { computed, defineAsyncComponent, provide, ref, watch } from 'vue'
import { allows } from '../../api/steps'
import { PHONE_BAR } from '../../case/own/phoneBar'
import { readNames } from '../../district/names'
import { connection, entries } from '../../outbox/outbox'
import { id, navigate } from '../../router/router'
import { account } from '../../session/session'
import GuestInfo from '../../signin/guest/GuestInfo.vue'
import KindIcon from '../../ui/KindIcon.vue'
import { words } from '../../words/words'
import Frame from '../Frame.vue'
import OutboxEntries from '../OutboxEntries.vue'
import { useReceipt } from './receipt'
import SafetyAdvice from './SafetyAdvice.vue'
import Slip from './Slip.vue'
import { t } from './words'

// The page after a report: whether it has arrived, and then who acts next and by when.

const CaseCode = defineAsyncComponent(() => import('../../signin/window/CaseCode.vue'))
const IncidentNote = defineAsyncComponent(() => import('./IncidentNote.vue'))
const Offices = defineAsyncComponent(() => import('../../district/offices/Offices.vue'))

const key = id.value
const { entry, caseId, query } = useReceipt(key)
const view = query.data
watch(view, () => view.value?.lead && void readNames())

const bar = ref<HTMLElement>()
provide(PHONE_BAR, bar)
/** True while a danger's place is typed but unsent. The bar then hides the buttons that leave the page. */
const hasPlaceToSend = ref(false)

const hasArrived = computed(() => entry.value?.state === 'arrived' || !!view.value)
/** The report itself until it arrives, and the files that follow it. */
const unsent = computed(() =>
  entries.value.filter(each => each.state !== 'arrived' && [each.key, each.after].includes(key)),
)
/** The emergency numbers must be in sight, so the heading makes room for them. */
const isUrgent = computed(() => !!(entry.value?.isDanger || entry.value?.body.danger))
const isRefusalFirst = computed(() => entry.value?.state === 'refused' && !isUrgent.value)
const mayWithdraw = computed(() => !!view.value && allows(view.value, 'withdraw'))

function describeArrival(): string {
  if (entry.value?.body.anonymous) return t.anonymous
  if (entry.value?.isRepeat) return t.repeated
  if (entry.value?.kind === 'settle') return t.settled
  return account.value?.by_window_code ? t.seeRecords : t.seeMessages
}

const status = computed(() => {
  if (hasArrived.value) return { icon: Check, tone: 'good', title: t.arrived, note: describeArrival() } as const
  if (entry.value?.state === 'refused')
    return { icon: TriangleAlert, tone: 'late', title: t.notSent, note: t.nobodyHasIt } as const
  if (!entry.value) return { icon: Clock, tone: 'wait', title: words.loading, note: '' } as const
  const isHeldUp = ['unreachable', 'signed-out'].includes(connection.value)
  return { icon: Clock, tone: 'wait', title: isHeldUp ? t.waits : words.sending, note: t.timesLater } as const
})

/** The buttons appear where the form's was, and the second tap of a double tap must not close the receipt. */
function ignoreSecondTap(event: MouseEvent) {
  if (event.detail < 2) return
  event.preventDefault()
  event.stopPropagation()
}

// Its owner has deleted the entry, or there is neither an entry nor a case to show.
watch([entry, query.error], ([current, error], [earlier]) => {
  if (!current && (earlier || (error && !view.value))) navigate('/records', 'replaceState')
})
</script>

<template>
  <Frame bare>
    <div class="stack">
      <div class="status" role="status">
        <KindIcon v-if="!isUrgent" :icon="status.icon" :tone="status.tone" />
        <h1>{{ status.title }}</h1>
        <p v-if="!isUrgent" class="soft">{{ status.note }}</p>
      </div>
      <OutboxEntries v-if="isRefusalFirst" :entries="unsent" />
      <SafetyAdvice :entry="entry" :view="view" @place-filled="hasPlaceToSend = $event" />
      <GuestInfo v-if="account?.guest" v-show="!entry?.body.anonymous" code-only />
      <IncidentNote v-if="view?.incident_id" :id="view.incident_id" :building="view.building?.code" />
      <Slip v-if="hasArrived" :entry="entry" :view="view" />
      <CaseCode v-if="view?.shared_phone && account?.shares_number" :case-id="view.case_id" />
      <OutboxEntries v-if="!isRefusalFirst" :entries="unsent" />
      <Offices v-if="entry?.problem?.code === 'guest_limit'" :place="String(entry.body.grid ?? '')" />
    </div>
    <template #bar>
      <div v-show="hasPlaceToSend" ref="bar" class="stack" />
      <template v-if="!hasPlaceToSend">
        <a v-if="caseId" class="button" :href="`/cases/${caseId}`" @click="ignoreSecondTap">
          {{ mayWithdraw ? t.addOrWithdraw : t.follow }}
        </a>
        <a class="button" :class="{ main: entry?.state !== 'refused' }" href="/" @click="ignoreSecondTap">
          {{ t.done }}
        </a>
      </template>
    </template>
  </Frame>
</template>

<style scoped>
.status {
  --kind-size: 64px;
  display: grid;
  gap: var(--gap-1);
  text-align: center;
  justify-items: center;
}
.status .kind-icon {
  margin-bottom: var(--gap-1);
  border-radius: 50%;
  font-size: 28px;
}
.stack > :deep(*) {
  margin-top: 0;
  margin-bottom: 0;
}
</style>

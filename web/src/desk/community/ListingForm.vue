<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { FacilityGivenLimits, ProviderGivenLimits, RemoveListingLimits, SaveListingLimits } from '../../api/lengths'
import { url, type Body, type Target } from '../../api/routes'
import type { FacilityKind, Listing, PremisesUse, Tenure } from '../../api/types'
import { t as care } from '../../care/words'
import { PlaceMap } from '../../map/placeMap'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { t } from './words'

/** Enters something into the directory, corrects it, or takes it out. */
const { sort, entry } = defineProps<{
  sort: 'facility' | 'premises' | 'provider'
  entry: Listing | null
  community: string
}>()
const emit = defineEmits<{ saved: [] }>()
const name = ref(entry?.name ?? '')
const facility = reactive({ kind: 'shop' as FacilityKind, hours: '', step_free: false, ...entry?.facility })
const premises = reactive({
  use: 'activity' as PremisesUse,
  tenure: 'owned' as Tenure,
  step_free: false,
  planned: false,
  ...entry?.premises,
})
const provider = reactive({ credit_code: '', services: '', phone: '', ...entry?.provider })
const area = ref(entry?.premises ? entry.premises.area_hundredths_m2 / 100 : '')
const reason = ref('')
const sending = useAction()
const send = <T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>) =>
  sending.run(() => api.post<T>(path, body).then(() => emit('saved')))

function save() {
  const rooms = { ...premises, until: premises.until || null, area_hundredths_m2: Math.round(100 * Number(area.value)) }
  return send('/directory', {
    name: name.value,
    replaces: entry?.listing_id ?? null,
    ...{
      facility: { facility: { ...facility, point: facility.point! } },
      premises: { premises: rooms },
      provider: { provider },
    }[sort],
  })
}
</script>

<template>
  <div class="stack">
    <form class="stack" @submit.prevent="save">
      <label class="field">{{ t.name }}<input v-model="name" class="input" v-bind="SaveListingLimits.name" required autofocus></label>
      <template v-if="sort === 'facility'">
        <div class="choice">
          <label class="field">{{ t.kind }}<select v-model="facility.kind" class="input"><option v-for="(each, code) in care.kinds" :key="code" :value="code">{{ each }}</option></select></label>
          <label class="field">{{ t.hours }}<input v-model="facility.hours" class="input" v-bind="FacilityGivenLimits.hours" required></label>
        </div>
        <label class="tick"><input v-model="facility.step_free" type="checkbox">{{ care.stepFree }}</label>
        <p class="soft">{{ words.mapHow }}</p>
        <PlaceMap :point="entry?.facility?.point" :grid="community" chooses @moved="facility.point = $event" />
      </template>
      <div v-else-if="sort === 'premises'" class="choice">
        <label class="field">{{ t.use }}<select v-model="premises.use" class="input"><option v-for="(each, code) in care.uses" :key="code" :value="code">{{ each }}</option></select></label>
        <label class="field">{{ t.area }}<input v-model="area" class="input" type="number" min="0.01" step="0.01" required></label>
        <label class="field">{{ t.tenure }}<select v-model="premises.tenure" class="input"><option v-for="(each, code) in t.tenures" :key="code" :value="code">{{ each }}</option></select></label>
        <label class="field">{{ t.until }}<input v-model="premises.until" class="input" type="date"></label>
        <label class="tick"><input v-model="premises.step_free" type="checkbox">{{ care.stepFree }}</label>
        <label class="tick"><input v-model="premises.planned" type="checkbox">{{ t.planned }}</label>
      </div>
      <template v-else>
        <label class="field">{{ t.code }}<input v-model.trim="provider.credit_code" class="input" v-bind="ProviderGivenLimits.credit_code" required></label>
        <label class="field">{{ t.services }}<input v-model="provider.services" class="input" v-bind="ProviderGivenLimits.services" required></label>
        <label class="field">{{ t.phone }}<input v-model="provider.phone" class="input" type="tel" v-bind="ProviderGivenLimits.phone" required></label>
      </template>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ care.save }}</button>
    </form>
    <form v-if="entry" class="choice" @submit.prevent="send(url('/directory/{listing_id}/removal', entry), { reason })">
      <input v-model="reason" class="input" v-bind="RemoveListingLimits.reason" required :aria-label="t.why" :placeholder="t.why">
      <button class="button">{{ t.remove }}</button>
    </form>
  </div>
</template>

<script setup lang="ts">
import { shallowRef } from 'vue'
import { FacilityGivenLimits, ProviderGivenLimits, RemoveListingLimits, SaveListingLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { FacilityKind, Listing, Point, PremisesUse, Tenure } from '../../api/types'
import { t as care } from '../../care/words'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { PlaceMap } from '../../map/placeMap'
import { words } from '../../words/words'
import { t } from './words'

/** Adds, edits or removes a directory entry. */
const { sort, entry, community } = defineProps<{
  /** The kind of entry. */
  sort: 'facility' | 'premises' | 'provider'
  entry: Listing | null
  community: string
}>()
const emit = defineEmits<{ saved: [] }>()
const form = useForm({
  draft: `listing ${community} ${entry?.listing_id ?? sort}`,
  initial: {
    name: entry?.name ?? '',
    facility: { kind: 'shop' as FacilityKind, hours: '', step_free: false, ...entry?.facility },
    premises: {
      use: 'activity' as PremisesUse,
      tenure: 'owned' as Tenure,
      step_free: false,
      planned: false,
      ...entry?.premises,
    },
    provider: { credit_code: '', services: '', phone: '', ...entry?.provider },
    area: entry?.premises ? entry.premises.area_hundredths_m2 / 100 : '',
  },
})
const { values } = form
const removalForm = useForm({ draft: !!entry && `listing-removal ${entry.listing_id}`, initial: { reason: '' } })
/** Where the map opens. Unset until the draft has loaded, because the map reports its position as it opens. */
const mapStart = shallowRef<{ point: Point | undefined }>()
void form.loaded.then(() => (mapStart.value = { point: values.facility.point }))

function buildDetails() {
  const { facility, premises, provider, area } = values
  if (sort === 'facility') return { facility: { ...facility, point: facility.point! } }
  if (sort === 'provider') return { provider: { ...provider, credit_code: provider.credit_code.trim() } }
  return {
    premises: { ...premises, until: premises.until || null, area_hundredths_m2: Math.round(100 * Number(area)) },
  }
}

async function save() {
  await form.post('/directory', { name: values.name, replaces: entry?.listing_id ?? null, ...buildDetails() })
  emit('saved')
}

async function remove() {
  await removalForm.post(url('/directory/{listing_id}/removal', entry!), removalForm.values)
  emit('saved')
}
</script>

<template>
  <div class="stack">
    <AppForm :form="form" :action="save" :submit-label="care.save">
      <TextField v-model="values.name" name="name" :label="t.name" v-bind="SaveListingLimits.name" required autofocus />
      <template v-if="sort === 'facility'">
        <div class="choice">
          <SelectField v-model="values.facility.kind" :label="t.kind" :options="care.kinds" />
          <TextField
            v-model="values.facility.hours"
            name="hours"
            :label="t.hours"
            v-bind="FacilityGivenLimits.hours"
            required
          />
        </div>
        <CheckboxField v-model="values.facility.step_free" :label="care.stepFree" />
        <p class="soft">{{ words.mapHow }}</p>
        <PlaceMap
          v-if="mapStart"
          :point="mapStart.point"
          :grid="community"
          chooses
          @moved="values.facility.point = $event"
        />
      </template>
      <div v-else-if="sort === 'premises'" class="choice">
        <SelectField v-model="values.premises.use" :label="t.use" :options="care.uses" />
        <TextField v-model="values.area" :label="t.area" type="number" min="0.01" step="0.01" required />
        <SelectField v-model="values.premises.tenure" :label="t.tenure" :options="t.tenures" />
        <TextField v-model="values.premises.until" :label="t.until" type="date" />
        <CheckboxField v-model="values.premises.step_free" :label="care.stepFree" />
        <CheckboxField v-model="values.premises.planned" :label="t.planned" />
      </div>
      <template v-else>
        <TextField
          v-model="values.provider.credit_code"
          name="credit_code"
          :label="t.code"
          v-bind="ProviderGivenLimits.credit_code"
          required
        />
        <TextField
          v-model="values.provider.services"
          name="services"
          :label="t.services"
          v-bind="ProviderGivenLimits.services"
          required
        />
        <TextField
          v-model="values.provider.phone"
          name="phone"
          :label="t.phone"
          type="tel"
          v-bind="ProviderGivenLimits.phone"
          required
        />
      </template>
    </AppForm>
    <AppForm v-if="entry" class="inline" :form="removalForm" :action="remove" :submit-label="t.remove" secondary>
      <TextField
        v-model="removalForm.values.reason"
        name="reason"
        :label="t.why"
        hide-label
        :placeholder="t.why"
        v-bind="RemoveListingLimits.reason"
        required
      />
    </AppForm>
  </div>
</template>

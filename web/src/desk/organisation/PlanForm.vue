<script setup lang="ts">
import { computed } from 'vue'
import { DefinePlaceLimits, DraftReorganisationLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { Listing, MemberOfStaff, PlaceView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { localDay } from '../../time/calendar'
import { nameOf } from '../../words/words'
import { COMMUNITY, isUnit, OFFICE, toPlanRequest, type PlanFields } from './plan'
import PlanUnit from './PlanUnit.vue'
import { t } from './words'

/** Edits a reorganisation plan: the new units, and what happens to each affected one. */
const { id, initial, version, places } = defineProps<{
  id: string
  initial: PlanFields
  version: number
  places: PlaceView[]
  staff: MemberOfStaff[]
  listings: Listing[]
}>()
const emit = defineEmits<{ close: [id: string] }>()
const form = useForm({ draft: `reorganisation ${id} ${version}`, initial })
const plan = form.values

const survives = (each: PlaceView): boolean => !plan.fates[each.code]?.startsWith('end')
const toOption = (each: { code: string; name_zh: string; name_en: string }) => ({
  value: each.code,
  label: nameOf(each) || each.code,
})
const newUnits = computed(() => plan.founded.filter(({ code }) => code))
const isGrid = ({ sort }: { sort: string }) => sort !== COMMUNITY && sort !== OFFICE
const isAffected = ({ code, parent }: PlaceView) => plan.units.includes(code) || plan.units.includes(parent!)
const affectedUnits = computed(() => places.filter(({ code }) => plan.units.includes(code)))
/** Possible destinations: new communities, and surviving ones that are in the plan or whose street is. */
const destinationCommunities = computed(() =>
  [
    ...newUnits.value.filter(({ sort }) => sort === COMMUNITY),
    ...places.filter(each => each.tier === 'community' && isAffected(each) && survives(each)),
  ].map(toOption),
)
const destinationStreets = computed(() =>
  [
    ...newUnits.value.filter(({ sort }) => sort === OFFICE),
    ...places.filter(each => each.tier === 'street' && survives(each)),
  ].map(toOption),
)
const destinationGrids = computed(() =>
  [
    ...newUnits.value.filter(isGrid),
    ...places.filter(each => each.tier === 'grid' && plan.units.includes(each.parent!) && survives(each)),
  ].map(toOption),
)
const addableUnits = computed(() => places.filter(each => isUnit(each) && !plan.units.includes(each.code)))

function addUnit({ target }: Event) {
  const select = target as HTMLSelectElement
  plan.units.push(select.value)
  select.value = ''
}

async function save() {
  const body = { title: plan.title, effective_on: plan.effective_on, plan: toPlanRequest(plan) }
  const saved = await (id
    ? form.post(url('/reorganisations/{reorganisation_id}/plan', { reorganisation_id: id }), body, { version })
    : form.post('/reorganisations', body, { version }))
  emit('close', saved.reorganisation_id)
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.preview">
    <h2>{{ id ? t.steps.edit : t.draft }}</h2>
    <div class="card head">
      <TextField
        v-model="plan.title"
        name="title"
        :label="t.planTitle"
        v-bind="DraftReorganisationLimits.title"
        required
      />
      <TextField
        v-model="plan.effective_on"
        name="effective_on"
        :label="t.effectiveOn"
        type="date"
        :min="localDay()"
        required
      />
    </div>
    <section class="card">
      <header class="wrap apart">
        <h3>{{ t.founded }}</h3>
        <button
          type="button"
          class="button"
          @click="plan.founded.push({ code: '', name_zh: '', name_en: '', sort: COMMUNITY })"
        >
          {{ t.addUnit }}
        </button>
      </header>
      <div v-for="(unit, index) in plan.founded" :key="index" class="wrap">
        <TextField
          v-model.trim="unit.code"
          :label="t.code"
          hide-label
          size="8"
          v-bind="DefinePlaceLimits.code"
          required
          :placeholder="t.code"
        />
        <TextField v-model="unit.name_zh" :label="t.nameZh" hide-label required :placeholder="t.nameZh" />
        <TextField v-model="unit.name_en" :label="t.nameEn" hide-label size="30" required :placeholder="t.nameEn" />
        <select v-model="unit.sort" class="input" :aria-label="t.sort">
          <option :value="COMMUNITY">{{ t.community }}</option>
          <option :value="OFFICE">{{ t.streetOffice }}</option>
          <option
            v-for="community in destinationCommunities.filter(({ value }) => value !== unit.code)"
            :key="community.value"
            :value="community.value"
          >
            {{ t.gridOf(community.label) }}
          </option>
        </select>
        <button type="button" class="button plain" @click="plan.founded.splice(index, 1)">{{ t.remove }}</button>
      </div>
    </section>
    <header class="wrap apart">
      <div>
        <h3>{{ t.concerned }}</h3>
        <p class="soft">{{ t.workersHow }}</p>
      </div>
      <select class="input" :aria-label="t.addConcerned" @change="addUnit">
        <option value="">{{ t.addConcerned }}</option>
        <PlaceOptions :places="addableUnits" />
      </select>
    </header>
    <PlanUnit
      v-for="unit in affectedUnits"
      :key="unit.code"
      :model-value="plan"
      :unit="unit"
      v-bind="{
        places,
        staff,
        listings,
        streets: destinationStreets,
        communities: destinationCommunities,
        grids: destinationGrids,
      }"
    />
    <div class="card">
      <CheckboxField v-model="plan.pooled" :label="t.pooled" :hint="t.pooledHow" />
    </div>
    <template #buttons>
      <button type="button" class="button plain" @click="emit('close', id)">{{ t.back }}</button>
    </template>
  </AppForm>
</template>

<style scoped>
@media (min-width: 40rem) {
  .card.head {
    grid-template-columns: 1fr 14rem;
  }
}
</style>

<script setup lang="ts">
import { useForm } from '../../forms/form'
import CheckboxField from '../../forms/CheckboxField.vue'
import TextField from '../../forms/TextField.vue'
import AppForm from '../../forms/AppForm.vue'
import { computed } from 'vue'
import { DefinePlaceLimits, DraftReorganisationLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { Listing, MemberOfStaff, PlaceView } from '../../api/types'
import { localDay } from '../../time/calendar'
import { nameOf } from '../../words/words'
import { COMMUNITY, OFFICE, planOf, type PlanFields } from './plan'
import PlanUnit from './PlanUnit.vue'
import { t } from './words'

/** The plan of a reorganisation: what is new, and what becomes of each unit that it concerns. */
const { id, start, version, places } = defineProps<{
  id: string
  start: PlanFields
  version: number
  places: PlaceView[]
  staff: MemberOfStaff[]
  listings: Listing[]
}>()
const emit = defineEmits<{ left: [id: string] }>()
const form = useForm({ draft: `reorganisation ${id} ${version}`, initial: start })
const plan = form.values

const standing = (each: PlaceView): boolean => !plan.fates[each.code]?.startsWith('end')
const named = (each: { code: string; name_zh: string; name_en: string }) => ({
  value: each.code,
  label: nameOf(each) || each.code,
})
const founded = (isGrid: boolean) =>
  plan.founded.filter(({ code, sort }) => code && isGrid !== [COMMUNITY, OFFICE].includes(sort))
const units = computed(() => places.filter(({ code }) => plan.units.includes(code)))
/** Where something can go: the new units, and those concerned that go on. */
const communities = computed(() => [...founded(false), ...units.value.filter(standing)].map(named))
const grids = computed(() =>
  [
    ...founded(true),
    ...places.filter(each => each.tier === 'grid' && plan.units.includes(each.parent!) && standing(each)),
  ].map(named),
)
const others = computed(() =>
  places.filter(({ tier, code }) => tier === 'community' && !plan.units.includes(code)),
)

function add({ target }: Event) {
  const select = target as HTMLSelectElement
  plan.units.push(select.value)
  select.value = ''
}

async function save() {
    const body = { title: plan.title, effective_on: plan.effective_on, plan: planOf(plan) }
    const saved = await (id
      ? form.post(url('/reorganisations/{reorganisation_id}/plan', { reorganisation_id: id }), body, { version })
      : form.post('/reorganisations', body, { version }))
    emit('left', saved.reorganisation_id)
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.preview">
    <h2>{{ id ? t.steps.edit : t.draft }}</h2>
    <div class="card head">
      <TextField v-model="plan.title" name="title" :label="t.planTitle" v-bind="DraftReorganisationLimits.title" required />
      <TextField v-model="plan.effective_on" name="effective_on" :label="t.effectiveOn" type="date" :min="localDay()" required />
    </div>
    <section class="card">
      <header class="wrap apart"><h3>{{ t.founded }}</h3><button type="button" class="button" @click="plan.founded.push({ code: '', name_zh: '', name_en: '', sort: COMMUNITY })">{{ t.addUnit }}</button></header>
      <div v-for="(each, index) in plan.founded" :key="index" class="wrap">
        <TextField v-model.trim="each.code" :label="t.code" hide-label size="8" v-bind="DefinePlaceLimits.code" required :placeholder="t.code" />
        <TextField v-model="each.name_zh" :label="t.nameZh" hide-label required :placeholder="t.nameZh" />
        <TextField v-model="each.name_en" :label="t.nameEn" hide-label size="30" required :placeholder="t.nameEn" />
        <select v-model="each.sort" class="input" :aria-label="t.sort">
          <option :value="COMMUNITY">{{ t.community }}</option>
          <option :value="OFFICE">{{ t.streetOffice }}</option>
          <option v-for="one in communities.filter(({ value }) => value !== each.code)" :key="one.value" :value="one.value">{{ t.gridOf(one.label) }}</option>
        </select>
        <button type="button" class="button plain" @click="plan.founded.splice(index, 1)">{{ t.remove }}</button>
      </div>
    </section>
    <header class="wrap apart">
      <div><h3>{{ t.concerned }}</h3><p class="soft">{{ t.workersHow }}</p></div>
      <select class="input" :aria-label="t.addConcerned" @change="add"><option value="">{{ t.addConcerned }}</option><option v-for="each in others" :key="each.code" :value="each.code">{{ nameOf(each) }}</option></select>
    </header>
    <PlanUnit v-for="each in units" :key="each.code" :model-value="plan" :unit="each" v-bind="{ places, staff, listings, communities, grids }" />
    <div class="card">
      <CheckboxField v-model="plan.pooled" :label="t.pooled" :hint="t.pooledHow" />
    </div>
    <template #buttons>
      <button type="button" class="button plain" @click="emit('left', id)">{{ t.back }}</button>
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

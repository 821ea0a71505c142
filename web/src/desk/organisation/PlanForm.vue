<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { DefinePlaceLimits, DraftReorganisationLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { Listing, MemberOfStaff, PlaceView } from '../../api/types'
import { draft } from '../../forms/legacyDraft'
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
const form = draft(`reorganisation ${id} ${version}`, start, [])
const plan = form.fields
const sending = useAction()

const standing = (each: PlaceView): boolean => !plan.value.fates[each.code]?.startsWith('end')
const named = (each: { code: string; name_zh: string; name_en: string }) => ({
  value: each.code,
  label: nameOf(each) || each.code,
})
const founded = (isGrid: boolean) =>
  plan.value.founded.filter(({ code, sort }) => code && isGrid !== [COMMUNITY, OFFICE].includes(sort))
const units = computed(() => places.filter(({ code }) => plan.value.units.includes(code)))
/** Where something can go: the new units, and those concerned that go on. */
const communities = computed(() => [...founded(false), ...units.value.filter(standing)].map(named))
const grids = computed(() =>
  [
    ...founded(true),
    ...places.filter(each => each.tier === 'grid' && plan.value.units.includes(each.parent!) && standing(each)),
  ].map(named),
)
const others = computed(() =>
  places.filter(({ tier, code }) => tier === 'community' && !plan.value.units.includes(code)),
)

function add({ target }: Event) {
  const select = target as HTMLSelectElement
  plan.value.units.push(select.value)
  select.value = ''
}

const save = () =>
  sending.run(async () => {
    const body = { title: plan.value.title, effective_on: plan.value.effective_on, plan: planOf(plan.value) }
    const saved = await (id
      ? api.post(url('/reorganisations/{reorganisation_id}/plan', { reorganisation_id: id }), body, { version })
      : api.post('/reorganisations', body, { version }))
    form.clear()
    emit('left', saved.reorganisation_id)
  })
</script>

<template>
  <form class="stack" @submit.prevent="save">
    <h2>{{ id ? t.steps.edit : t.draft }}</h2>
    <div class="card head">
      <label class="field">{{ t.planTitle }}<input v-model="plan.title" class="input" v-bind="DraftReorganisationLimits.title" required></label>
      <label class="field">{{ t.effectiveOn }}<input v-model="plan.effective_on" class="input" type="date" :min="localDay()" required></label>
    </div>
    <section class="card">
      <header class="wrap apart"><h3>{{ t.founded }}</h3><button type="button" class="button" @click="plan.founded.push({ code: '', name_zh: '', name_en: '', sort: COMMUNITY })">{{ t.addUnit }}</button></header>
      <div v-for="(each, index) in plan.founded" :key="index" class="wrap">
        <input v-model.trim="each.code" class="input" size="8" v-bind="DefinePlaceLimits.code" required :aria-label="t.code" :placeholder="t.code">
        <input v-model="each.name_zh" class="input" required :aria-label="t.nameZh" :placeholder="t.nameZh">
        <input v-model="each.name_en" class="input" size="30" required :aria-label="t.nameEn" :placeholder="t.nameEn">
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
    <PlanUnit v-for="each in units" :key="each.code" v-model="plan" :unit="each" v-bind="{ places, staff, listings, communities, grids }" />
    <div class="card">
      <label class="tick"><input v-model="plan.pooled" type="checkbox"><span>{{ t.pooled }}<small class="soft">{{ t.pooledHow }}</small></span></label>
      <p v-if="sending.error" class="notice bad" role="alert">{{ sending.error }}</p>
      <div class="wrap">
        <button class="button main" :disabled="sending.busy">{{ t.preview }}</button>
        <button type="button" class="button plain" @click="emit('left', id)">{{ t.back }}</button>
      </div>
    </div>
  </form>
</template>

<style scoped>
@media (min-width: 40rem) {
  .card.head {
    grid-template-columns: 1fr 14rem;
  }
}
</style>

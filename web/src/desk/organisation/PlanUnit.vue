<script setup lang="ts">
import TextField from '../../forms/TextField.vue'
import { computed } from 'vue'
import type { Listing, MemberOfStaff, PlaceView } from '../../api/types'
import { t as care } from '../../care/words'
import { departments } from '../../district/names'
import { nameOf } from '../../words/words'
import Fate from './Fate.vue'
import type { PlanFields } from './plan'
import type { Option } from '../../forms/field'
import { t } from './words'

/** What becomes of one community or street office, of its grids, its staff and its rooms. */
const props = defineProps<{
  unit: PlaceView
  places: PlaceView[]
  staff: MemberOfStaff[]
  listings: Listing[]
  communities: Option[]
  grids: Option[]
}>()
const plan = defineModel<PlanFields>({ required: true })
const partsOf = (code: string): PlaceView[] => props.places.filter(({ parent }) => parent === code)
const staff = computed(() => props.staff.filter(({ community, grid }) => community === props.unit.code && !grid))
const rooms = computed(() => props.listings.filter(({ community }) => community === props.unit.code))
const choices = (verb: 'move' | 'end', options: Option[], but: string | null = null): Option[] =>
  options
    .filter(({ value }) => value !== but)
    .map(({ value, label }) => ({ value: `${verb} ${value}`, label: (verb === 'end' ? t.endsFor : t.goesTo)(label) }))
const posts = computed(() => [
  ...choices('move', props.communities),
  ...departments.value
    .filter(each => !each.removed)
    .map(each => ({ value: `department ${each.code}`, label: t.goesTo(nameOf(each)) })),
])
const rename = ({ code, name_zh, name_en }: PlaceView) => (plan.value.names[code] = { name_zh, name_en })
const renamed = computed(() => [props.unit, ...partsOf(props.unit.code)].filter(({ code }) => plan.value.names[code]))
</script>

<template>
  <section class="card" :aria-label="nameOf(unit)">
    <header class="wrap apart">
      <h3>{{ nameOf(unit) }}</h3>
      <div class="wrap">
        <button v-if="!plan.names[unit.code]" type="button" class="button plain" @click="rename(unit)">{{ t.rename }}</button>
        <Fate v-model="plan.fates[unit.code]" :of="nameOf(unit)" :none="t.stays" :options="choices('end', communities, unit.code)" />
      </div>
    </header>
    <div v-for="each in renamed" :key="each.code" class="wrap">
      {{ nameOf(each) }} →
      <TextField v-model="plan.names[each.code]!.name_zh" :label="t.nameZh" hide-label required />
      <TextField v-model="plan.names[each.code]!.name_en" :label="t.nameEn" hide-label size="30" required />
      <button type="button" class="button plain" @click="delete plan.names[each.code]">{{ t.remove }}</button>
    </div>
    <div class="parts">
      <ul class="rows">
        <li v-for="grid in partsOf(unit.code)" :key="grid.code">
          <div class="wrap apart">
            <span class="name">{{ nameOf(grid) }}</span>
            <button type="button" class="button plain" :aria-label="`${t.rename} ${nameOf(grid)}`" @click="rename(grid)">{{ t.rename }}</button>
            <Fate v-model="plan.fates[grid.code]" :of="nameOf(grid)" :none="t.withHeir" :options="[...choices('move', communities, unit.code), ...choices('end', grids, grid.code)]" />
          </div>
          <details v-if="partsOf(grid.code).length > 1" class="soft">
            <summary>{{ t.buildings(partsOf(grid.code).length) }}</summary>
            <div v-for="each in partsOf(grid.code)" :key="each.code" class="wrap apart">{{ nameOf(each) }}<Fate v-model="plan.fates[each.code]" :of="nameOf(each)" :none="t.unchanged" :options="choices('move', grids, grid.code)" /></div>
          </details>
        </li>
      </ul>
      <ul class="rows">
        <li v-for="each in staff" :key="each.account_id" class="wrap apart">
          <span class="name">{{ each.name }}</span>
          <label v-if="plan.posts[each.account_id]?.startsWith('move')" class="wrap soft"><input v-model="plan.secretaries" type="checkbox" :value="each.account_id">{{ t.secretary }}</label>
          <Fate v-model="plan.posts[each.account_id]" :of="each.name" :none="t.withHeir" :options="posts" />
        </li>
        <li v-for="each in rooms" :key="each.listing_id" class="wrap apart">
          <span class="name">{{ each.name }}</span>
          <select v-if="plan.rooms[each.listing_id]" class="input" :value="plan.uses[each.listing_id] || each.premises!.use" :aria-label="t.use(each.name)" @change="plan.uses[each.listing_id] = ($event.target as HTMLSelectElement).value">
            <option v-for="(use, code) in care.uses" :key="code" :value="code">{{ use }}</option>
          </select>
          <Fate v-model="plan.rooms[each.listing_id]" :of="each.name" :none="t.withHeir" :options="choices('move', communities)" />
        </li>
      </ul>
    </div>
  </section>
</template>

<style scoped>
.parts {
  display: grid;
  align-items: start;
  gap: 0 var(--gap-8);
  grid-template-columns: repeat(auto-fit, minmax(min(28rem, 100%), 1fr));
}
.name {
  flex: 1;
  min-width: 7em;
}
summary {
  padding: var(--gap-1) 0;
  cursor: pointer;
}
</style>

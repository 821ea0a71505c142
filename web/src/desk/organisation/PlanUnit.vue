<script setup lang="ts">
import { computed } from 'vue'
import type { Listing, MemberOfStaff, PlaceView } from '../../api/types'
import { t as careWords } from '../../care/words'
import { departments } from '../../district/names'
import type { Option } from '../../forms/field'
import TextField from '../../forms/TextField.vue'
import { nameOf } from '../../words/words'
import DestinationSelect from './DestinationSelect.vue'
import { isUnit, type PlanFields } from './plan'
import { t } from './words'

/** The plan for one community or street office, with its communities or grids, its staff and its rooms. */
const props = defineProps<{
  unit: PlaceView
  places: PlaceView[]
  staff: MemberOfStaff[]
  listings: Listing[]
  streets: Option[]
  communities: Option[]
  grids: Option[]
}>()
const plan = defineModel<PlanFields>({ required: true })
const childPlaces = (code: string): PlaceView[] => props.places.filter(each => each.parent === code && !isUnit(each))
/** This street's communities, except those that have their own section in the plan. */
const ownCommunities = computed(() =>
  props.places.filter(each => each.parent === props.unit.code && isUnit(each) && !plan.value.units.includes(each.code)),
)
const staff = computed(() =>
  props.staff.filter(
    ({ community, grid, office_of }) => !grid && [community, ...(office_of ?? [])].includes(props.unit.code),
  ),
)
const rooms = computed(() => props.listings.filter(({ community }) => community === props.unit.code))
/** Turn places into choices: `move CODE` moves something there, `end CODE` dissolves it into that place. */
const destinations = (verb: 'move' | 'end', options: Option[], excluded: string | null = null): Option[] =>
  options
    .filter(({ value }) => value !== excluded)
    .map(({ value, label }) => ({ value: `${verb} ${value}`, label: (verb === 'end' ? t.endsFor : t.goesTo)(label) }))
/** Return where a community can move: directly under the district, or to a street. Its present parent is left out. */
function listParents({ parent }: PlaceView): Option[] {
  const district = props.places.find(each => each.tier === 'district' && each.code !== parent)
  const directly = district ? [{ value: `move ${district.code}`, label: t.directly }] : []
  return [...directly, ...destinations('move', props.streets, parent)]
}
const fates = computed(() =>
  props.unit.tier === 'street'
    ? [
        ...destinations('end', props.streets, props.unit.code),
        ...props.communities.map(({ value, label }) => ({ value: `end ${value}`, label: t.endsDirectly(label) })),
      ]
    : [...listParents(props.unit), ...destinations('end', props.communities, props.unit.code)],
)
const staffDestinations = computed(() => [
  ...destinations('move', props.communities),
  // A new street has no office yet.
  ...destinations(
    'move',
    props.streets.filter(({ value }) => plan.value.founded.some(({ code }) => code === value)),
  ),
  ...departments.value
    .filter(each => !each.removed)
    .map(each => ({ value: `department ${each.code}`, label: t.goesTo(nameOf(each)) })),
])
const startRenaming = ({ code, name_zh, name_en }: PlaceView) => (plan.value.names[code] = { name_zh, name_en })
const renamedPlaces = computed(() =>
  [props.unit, ...childPlaces(props.unit.code)].filter(({ code }) => plan.value.names[code]),
)
</script>

<template>
  <section class="card" :aria-label="nameOf(unit)">
    <header class="wrap apart">
      <h3>{{ nameOf(unit) }}</h3>
      <div class="wrap">
        <button v-if="!plan.names[unit.code]" type="button" class="button plain" @click="startRenaming(unit)">
          {{ t.rename }}
        </button>
        <DestinationSelect
          v-model="plan.fates[unit.code]"
          :subject="nameOf(unit)"
          :default-label="t.stays"
          :options="fates"
        />
      </div>
    </header>
    <div v-for="place in renamedPlaces" :key="place.code" class="wrap">
      {{ nameOf(place) }} →
      <TextField v-model="plan.names[place.code]!.name_zh" :label="t.nameZh" hide-label required />
      <TextField v-model="plan.names[place.code]!.name_en" :label="t.nameEn" hide-label size="30" required />
      <button type="button" class="button plain" @click="delete plan.names[place.code]">{{ t.remove }}</button>
    </div>
    <div class="parts">
      <ul class="rows">
        <li v-for="community in ownCommunities" :key="community.code" class="wrap apart">
          <span class="name">{{ nameOf(community) }}</span>
          <DestinationSelect
            v-model="plan.fates[community.code]"
            :subject="nameOf(community)"
            :default-label="t.withHeir"
            :options="listParents(community)"
          />
        </li>
        <li v-for="grid in childPlaces(unit.code)" :key="grid.code">
          <div class="wrap apart">
            <span class="name">{{ nameOf(grid) }}</span>
            <button
              type="button"
              class="button plain"
              :aria-label="`${t.rename} ${nameOf(grid)}`"
              @click="startRenaming(grid)"
            >
              {{ t.rename }}
            </button>
            <DestinationSelect
              v-model="plan.fates[grid.code]"
              :subject="nameOf(grid)"
              :default-label="t.withHeir"
              :options="[...destinations('move', communities, unit.code), ...destinations('end', grids, grid.code)]"
            />
          </div>
          <details v-if="childPlaces(grid.code).length > 1" class="soft">
            <summary>{{ t.buildings(childPlaces(grid.code).length) }}</summary>
            <div v-for="building in childPlaces(grid.code)" :key="building.code" class="wrap apart">
              {{ nameOf(building) }}
              <DestinationSelect
                v-model="plan.fates[building.code]"
                :subject="nameOf(building)"
                :default-label="t.unchanged"
                :options="destinations('move', grids, grid.code)"
              />
            </div>
          </details>
        </li>
      </ul>
      <ul class="rows">
        <li v-for="person in staff" :key="person.account_id" class="wrap apart">
          <span class="name">{{ person.name }}</span>
          <label v-if="plan.posts[person.account_id]?.startsWith('move')" class="wrap soft">
            <input v-model="plan.secretaries" type="checkbox" :value="person.account_id" />
            {{ t.secretary }}
          </label>
          <DestinationSelect
            v-model="plan.posts[person.account_id]"
            :subject="person.name"
            :default-label="t.withHeir"
            :options="staffDestinations"
          />
        </li>
        <li v-for="room in rooms" :key="room.listing_id" class="wrap apart">
          <span class="name">{{ room.name }}</span>
          <select
            v-if="plan.rooms[room.listing_id]"
            class="input"
            :value="plan.uses[room.listing_id] || room.premises!.use"
            :aria-label="t.use(room.name)"
            @change="plan.uses[room.listing_id] = ($event.target as HTMLSelectElement).value"
          >
            <option v-for="(use, code) in careWords.uses" :key="code" :value="code">{{ use }}</option>
          </select>
          <DestinationSelect
            v-model="plan.rooms[room.listing_id]"
            :subject="room.name"
            :default-label="t.withHeir"
            :options="destinations('move', [...communities, ...streets])"
          />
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

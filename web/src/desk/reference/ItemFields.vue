<script setup lang="ts">
import { computed } from 'vue'
import { DefineCategoryLimits, DefinePlaceLimits } from '../../api/lengths'
import type { CategoryView, DepartmentView, PlaceView } from '../../api/types'
import { nameOf } from '../../words/words'
import { valuesOf, type Kind } from './data'
import type { Fields } from './form'
import { t } from './words'

const props = defineProps<{ kind: Kind; code: string | undefined }>()
const fields = defineModel<Fields>({ required: true })

const hasTask = computed(() => props.kind === 'category' && !!fields.value.parent)
const places = computed(() => valuesOf<PlaceView>('place'))
const communities = computed(() => places.value.filter(each => each.tier === 'community' && !each.street_office))
const successors = computed(() =>
  places.value.filter(each => each.tier === fields.value.tier && each.code !== props.code),
)
const departments = computed(() => valuesOf<DepartmentView>('department'))
const firstLevels = computed(() => valuesOf<CategoryView>('category').filter(each => !each.parent))
const streets = computed(
  () => new Set(places.value.map(each => (each.street_office ? each.name_zh : each.street)).filter(Boolean)),
)

function chooseTier(tier: string) {
  fields.value = { ...fields.value, tier, parent: '', street: '' }
}
</script>

<template>
  <template v-if="!code">
    <div v-if="kind === 'place'" class="field">
      <label for="tier">{{ t.fields.tier }}</label>
      <select id="tier" class="input" :value="fields.tier" @change="chooseTier(($event.target as HTMLSelectElement).value)">
        <option value="grid">{{ t.tiers.grid }}</option>
        <option value="community">{{ t.tiers.community }}</option>
      </select>
    </div>
    <div v-if="kind === 'place' && fields.tier === 'grid'" class="field">
      <label for="parent">{{ t.fields.parent }}</label>
      <select id="parent" v-model="fields.parent" class="input" required>
        <option v-for="each in communities" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
      </select>
    </div>
    <div v-if="kind === 'category'" class="field">
      <label for="parent">{{ t.firstLevel }}</label>
      <select id="parent" v-model="fields.parent" class="input">
        <option value="">{{ t.newFirstLevel }}</option>
        <option v-for="each in firstLevels" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
      </select>
    </div>
  </template>
  <div class="field"><label for="name-zh">{{ t.fields.name_zh }}</label><input id="name-zh" v-model="fields.name_zh" class="input" v-bind="DefinePlaceLimits.name_zh" required></div>
  <div class="field"><label for="name-en">{{ t.englishName }}</label><input id="name-en" v-model="fields.name_en" class="input" v-bind="DefinePlaceLimits.name_en"></div>
  <div v-if="kind === 'place' && fields.tier === 'community'" class="field">
    <label for="street">{{ t.fields.street }}</label>
    <input id="street" v-model.trim="fields.street" class="input" v-bind="DefinePlaceLimits.street" list="streets" autocomplete="off" aria-describedby="street-how">
    <datalist id="streets"><option v-for="each in streets" :key="each" :value="each" /></datalist>
    <p id="street-how" class="soft">{{ t.streetHow }}</p>
  </div>
  <template v-if="hasTask">
    <div class="field">
      <label for="department">{{ t.fields.department }}</label>
      <select id="department" v-model="fields.department" class="input" required>
        <option v-for="each in departments" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
      </select>
    </div>
    <div class="field">
      <label for="limit">{{ t.fields.limit }}</label>
      <input id="limit" v-model="fields.limit" class="input" v-bind="DefineCategoryLimits.limit" aria-describedby="limit-how" required>
      <p id="limit-how" class="soft">{{ t.limitHow }}</p>
    </div>
    <div class="field">
      <label for="kind">{{ t.fields.kind }}</label>
      <select id="kind" v-model="fields.kind" class="input" required>
        <option v-for="(name, value) in t.caseKinds" :key="value" :value="value">{{ name }}</option>
      </select>
    </div>
    <div class="field">
      <label for="urgency">{{ t.fields.urgency }}</label>
      <select id="urgency" v-model="fields.urgency" class="input" required>
        <option v-for="(name, value) in t.urgencies" :key="value" :value="value">{{ name }}</option>
      </select>
    </div>
    <label class="tick"><input v-model="fields.small" type="checkbox">{{ t.fields.small }}</label>
    <label class="tick"><input v-model="fields.photos" type="checkbox">{{ t.fields.photos }}</label>
  </template>
  <template v-if="code && kind !== 'department'">
    <label class="tick"><input v-model="fields.closed" type="checkbox"><span>{{ t.close }}<small class="soft">{{ t.closeHow }}</small></span></label>
    <div v-if="kind === 'place' && fields.closed" class="field">
      <label for="successor">{{ t.fields.successor }}</label>
      <select id="successor" v-model="fields.successor" class="input">
        <option value="">{{ t.noSuccessor }}</option>
        <option v-for="each in successors" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
      </select>
    </div>
  </template>
</template>

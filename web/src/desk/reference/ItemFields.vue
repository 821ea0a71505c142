<script setup lang="ts">
import { computed } from 'vue'
import { DefineCategoryLimits, DefinePlaceLimits } from '../../api/lengths'
import type { CategoryView, DepartmentView, PlaceView } from '../../api/types'
import CheckboxField from '../../forms/CheckboxField.vue'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { toOptions, activeRecords, type Kind } from './data'
import type { Fields } from './itemForm'
import { t } from './words'

/** The form fields of a category, department or place. A new item has no `code`. */
const props = defineProps<{ kind: Kind; code: string | undefined }>()
const fields = defineModel<Fields>({ required: true })

const isSubcategory = computed(() => props.kind === 'category' && !!fields.value.parent)
const places = computed(() => activeRecords<PlaceView>('place'))
const communities = computed(() => places.value.filter(each => each.tier === 'community' && !each.street_office))
const successors = computed(() =>
  places.value.filter(each => each.tier === fields.value.tier && each.code !== props.code),
)
const departments = computed(() => activeRecords<DepartmentView>('department').filter(each => !each.is_local))
const topCategories = computed(() => activeRecords<CategoryView>('category').filter(each => !each.parent))
const streets = computed(
  () => new Set(places.value.map(each => (each.street_office ? each.name_zh : each.street)).filter(Boolean)),
)

function clearParents() {
  fields.value.parent = fields.value.street = ''
}
</script>

<template>
  <template v-if="!code && kind === 'place'">
    <SelectField id="tier" v-model="fields.tier" :label="t.fields.tier!" @change="clearParents">
      <option value="grid">{{ t.tiers.grid }}</option>
      <option value="community">{{ t.tiers.community }}</option>
    </SelectField>
    <SelectField
      v-if="fields.tier === 'grid'"
      id="parent"
      v-model="fields.parent"
      name="parent"
      :label="t.fields.parent!"
      :options="toOptions(communities)"
      required
    />
  </template>
  <SelectField
    v-if="!code && kind === 'category'"
    id="parent"
    v-model="fields.parent"
    name="parent"
    :label="t.firstLevel"
    :options="toOptions(topCategories)"
  >
    <option value="">{{ t.newFirstLevel }}</option>
  </SelectField>
  <TextField
    id="name-zh"
    v-model="fields.name_zh"
    name="name_zh"
    :label="t.fields.name_zh!"
    v-bind="DefinePlaceLimits.name_zh"
    required
  />
  <TextField
    id="name-en"
    v-model="fields.name_en"
    name="name_en"
    :label="t.englishName"
    v-bind="DefinePlaceLimits.name_en"
  />
  <TextField
    v-if="kind === 'place' || kind === 'department'"
    id="own-number"
    v-model="fields.number"
    name="number"
    :label="t.fields.number!"
    :hint="t.numberHow"
    v-bind="DefinePlaceLimits.number"
  />
  <TextField
    v-if="kind === 'place' && fields.tier === 'community'"
    id="street"
    v-model="fields.street"
    name="street"
    :label="t.fields.street!"
    :hint="t.streetHow"
    v-bind="DefinePlaceLimits.street"
    list="streets"
  >
    <datalist id="streets"><option v-for="street in streets" :key="street" :value="street" /></datalist>
  </TextField>
  <template v-if="isSubcategory">
    <SelectField
      id="department"
      v-model="fields.department"
      name="department"
      :label="t.fields.department!"
      :options="toOptions(departments)"
      required
    />
    <TextField
      id="limit"
      v-model="fields.limit"
      name="limit"
      :label="t.fields.limit!"
      :hint="t.limitHow"
      v-bind="DefineCategoryLimits.limit"
      required
    />
    <SelectField id="kind" v-model="fields.kind" :label="t.fields.kind!" :options="t.caseKinds" required />
    <SelectField id="urgency" v-model="fields.urgency" :label="t.fields.urgency!" :options="t.urgencies" required />
    <CheckboxField v-model="fields.small" :label="t.fields.small!" />
    <CheckboxField v-model="fields.photos" :label="t.fields.photos!" />
  </template>
  <template v-if="code && kind !== 'department'">
    <CheckboxField v-model="fields.closed" :label="t.close" :hint="t.closeHow" />
    <SelectField
      v-if="kind === 'place' && fields.closed"
      id="successor"
      v-model="fields.successor"
      name="successor"
      :label="t.fields.successor!"
      :options="toOptions(successors)"
    >
      <option value="">{{ t.noSuccessor }}</option>
    </SelectField>
  </template>
</template>

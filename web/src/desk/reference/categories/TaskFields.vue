<script setup lang="ts">
import { computed, watch } from 'vue'
import { DefineCategoryLimits } from '../../../api/lengths'
import type { CategoryView, DepartmentView, Flag, Procedure, Purpose } from '../../../api/types'
import CheckboxField from '../../../forms/CheckboxField.vue'
import ChoiceField from '../../../forms/ChoiceField.vue'
import SelectField from '../../../forms/SelectField.vue'
import TextField from '../../../forms/TextField.vue'
import { nameOf } from '../../../words/words'
import { activeRecords, toOptions } from '../data'
import { toLimitText, type Fields } from '../itemForm'
import { t as shared } from '../words'
import { standardCategories, standardGroups } from './standard'
import { adaptFlags, flagFits, impliedProcedure, isImplied, purposeFits } from './traits'
import { t } from './words'

/** How a category's cases are handled, by whom, and what the system uses it for. A new one has no `code`. */
const { code } = defineProps<{ code: string | undefined }>()
const fields = defineModel<Fields>({ required: true })

const departments = computed(() => activeRecords<DepartmentView>('department').filter(each => !each.is_local))
const procedure = computed(() => fields.value.procedure || 'repair')
const procedures = computed(() =>
  (Object.keys(t.procedures) as Procedure[]).map(value => ({
    value,
    label: t.explained(t.procedures[value], t.proceduresHow[value]),
  })),
)
// A ticked flag stays visible even if it does not fit the procedure, because the server's error will name it.
const flags = computed(() =>
  (Object.keys(t.flags) as Flag[])
    .filter(each => !isImplied(each) && (flagFits(each, procedure.value) || fields.value.flags.includes(each)))
    .map(value => ({ value, label: t.explained(t.flags[value], t.flagsHow[value] ?? '') })),
)
const purposes = computed(() =>
  (Object.keys(t.purposes) as Purpose[])
    .filter(each => purposeFits(each, procedure.value) || fields.value.purposes.includes(each))
    .map(value => ({ value, label: describePurpose(value) })),
)

const mayStreetLead = computed(() => ['repair', 'dispute'].includes(procedure.value) && fields.value.urgency !== 'U')
watch(mayStreetLead, may => (fields.value.street_leads &&= may))

function describePurpose(purpose: Purpose): string {
  const holder = activeRecords<CategoryView>('category').find(({ traits }) => traits?.purposes?.includes(purpose))
  return holder && holder.code === code ? t.purposes[purpose] : t.heldBy(t.purposes[purpose], holder && nameOf(holder))
}

/** Propose what the standard category has, where nothing is chosen yet. */
function onStandardChosen() {
  const { value } = fields
  const like = standardCategories.find(each => each.code === value.resembles)
  if (!like) return
  if (!code || !value.procedure) Object.assign(value, { procedure: like.procedure, flags: [...like.flags] })
  value.kind ||= like.kind
  value.urgency ||= like.urgency
  value.limit ||= toLimitText(like.limit)
  value.department ||= departments.value.find(each => each.code === like.department)?.code ?? ''
}

function onProcedureChosen() {
  fields.value.flags = adaptFlags(fields.value.flags, procedure.value)
}

function onKindChosen() {
  const implied = impliedProcedure(fields.value.kind, fields.value.urgency)
  if (procedure.value !== 'repair' || implied === 'repair') return
  fields.value.procedure = implied
  onProcedureChosen()
}
</script>

<template>
  <SelectField
    id="resembles"
    v-model="fields.resembles"
    name="resembles"
    :label="shared.fields.resembles!"
    :hint="t.resemblesHow"
    @change="onStandardChosen"
  >
    <option value="">{{ t.resemblesNone }}</option>
    <optgroup v-for="group in standardGroups" :key="group.code" :label="nameOf(group)">
      <option
        v-for="each in standardCategories.filter(({ parent }) => parent === group.code)"
        :key="each.code"
        :value="each.code"
      >
        {{ nameOf(each) }}
      </option>
    </optgroup>
  </SelectField>
  <ChoiceField
    v-model="fields.procedure"
    name="procedure"
    :label="shared.fields.procedure!"
    :options="procedures"
    list
    required
    @change="onProcedureChosen"
  />
  <SelectField
    id="department"
    v-model="fields.department"
    name="department"
    :label="shared.fields.department!"
    :options="toOptions(departments)"
    required
  />
  <CheckboxField
    v-if="mayStreetLead"
    v-model="fields.street_leads"
    name="street_leads"
    :label="shared.fields.street_leads!"
    :hint="t.streetLeadsHow"
  />
  <TextField
    id="limit"
    v-model="fields.limit"
    name="limit"
    :label="shared.fields.limit!"
    :hint="shared.limitHow"
    v-bind="DefineCategoryLimits.limit"
    required
  />
  <SelectField
    id="kind"
    v-model="fields.kind"
    :label="shared.fields.kind!"
    :options="shared.caseKinds"
    required
    @change="onKindChosen"
  />
  <SelectField
    id="urgency"
    v-model="fields.urgency"
    :label="shared.fields.urgency!"
    :options="shared.urgencies"
    required
    @change="onKindChosen"
  />
  <CheckboxField v-model="fields.small" :label="shared.fields.small!" />
  <CheckboxField v-model="fields.photos" :label="shared.fields.photos!" />
  <ChoiceField v-model="fields.flags" name="flags" :label="shared.fields.flags!" :options="flags" list />
  <ChoiceField
    v-if="purposes.length"
    v-model="fields.purposes"
    name="purposes"
    :label="shared.fields.purposes!"
    :hint="t.purposesHow"
    :options="purposes"
    list
  />
</template>

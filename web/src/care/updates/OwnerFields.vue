<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../../api/client'
import { NewOwnerGivenLimits, UpdateDetailsGivenLimits } from '../../api/lengths'
import { useCustomQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { UnitPage } from '../../api/types'
import ChoiceField from '../../forms/ChoiceField.vue'
import FormField from '../../forms/FormField.vue'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { hasRole } from '../../session/session'
import { joinParts, toOwner, type UpdateValues } from './updates'
import { t } from './words'

/** Asks for a flat's buyers or heirs. A clerk also says which property it is, or its area if none is on record. */
const { household } = defineProps<{ household: string }>()
const values = defineModel<UpdateValues>({ required: true })

const MAX_OWNERS = 10
const page = hasRole('clerk')
  ? useCustomQuery<string, UnitPage>(() => `units ${household}`, {
      ask: () => api.get(url('/units', { place: household, limit: 100 })),
    }).data
  : null
const units = computed(() =>
  page?.value?.items
    .filter(({ place }) => place === household)
    .map(({ unit_id, code, area_hundredths_m2, owners }) => ({
      value: unit_id,
      label: joinParts(`${area_hundredths_m2 / 100} m²`, ...owners.map(({ name }) => name), code !== household && code),
    })),
)

function remove(index: number) {
  values.value.owners.splice(index, 1)
  values.value.owner_numbers.splice(index, 1)
}
</script>

<template>
  <FormField name="owners" :label="t.owners" group>
    <div class="stack">
      <template v-for="(owner, index) in values.owners" :key="index">
        <TextField
          v-model="owner.name"
          :name="`owner-${index}`"
          :label="t.ownerName"
          v-bind="NewOwnerGivenLimits.name"
          required
        />
        <SelectField v-model="owner.kind" :label="t.ownerKind" :options="t.ownerKinds" />
        <TextField
          v-if="owner.kind !== 'organisation'"
          :model-value="values.owner_numbers[index] ?? ''"
          :name="`owner-number-${index}`"
          :label="t.ownerNumber"
          :hint="t.ownerNumberHow"
          v-bind="NewOwnerGivenLimits.id_number"
          @update:model-value="values.owner_numbers[index] = $event"
        />
        <button v-if="values.owners.length > 1" type="button" class="button plain" @click="remove(index)">
          {{ t.removeOwner }}
        </button>
      </template>
      <button
        v-if="values.owners.length < MAX_OWNERS"
        type="button"
        class="button"
        @click="values.owners.push(toOwner())"
      >
        {{ t.addOwner }}
      </button>
    </div>
  </FormField>
  <ChoiceField
    v-if="units && units.length > 1"
    v-model="values.unit_id"
    name="unit_id"
    :label="t.unit"
    :options="units"
    list
    required
  />
  <TextField
    v-else-if="units?.length === 0"
    v-model="values.area_m2"
    name="area_m2"
    inputmode="decimal"
    :label="t.area"
    :hint="t.areaHow"
    v-bind="UpdateDetailsGivenLimits.area_m2"
    required
  />
</template>

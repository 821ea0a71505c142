<script setup lang="ts">
import { computed } from 'vue'
import type { UnitRow, UnlistedDepartment } from '../../api/types'
import SelectField from '../../forms/SelectField.vue'
import { t as ofCategories } from '../reference/categories/words'
import { t } from './words'

/**
 * For each department that no row matches, asks which unit of the list it is. A unit is identified by its first row.
 */
const { departments, units } = defineProps<{ departments: UnlistedDepartment[]; units: UnitRow[]; busy: boolean }>()
const emit = defineEmits<{ choose: [same: Record<string, number | null>] }>()

const nameOf = (row: number): string => units.find(each => each.rows.includes(row))?.name_zh ?? ''

/** The proposals by department; a unit that is proposed for two goes to the first. */
const proposals = computed(() =>
  Object.fromEntries(
    departments.flatMap(({ code, likely }, at) =>
      likely && departments.findIndex(each => each.likely === likely) === at ? [[code, likely]] : [],
    ),
  ),
)
const proposalCount = computed(() => Object.keys(proposals.value).length)

const listOptions = ({ chosen }: UnlistedDepartment) =>
  units
    .filter(each => (each.verdict === 'new' && !each.supervisor) || each.rows[0] === chosen)
    .map(each => ({ value: each.rows[0], label: each.name_zh ?? '' }))

const describe = ({ categories, dangers = [] }: UnlistedDepartment): string =>
  t.leadsNow(
    categories,
    dangers.map(each => ofCategories.purposes[each]),
  )
</script>

<template>
  <section>
    <h3>{{ t.unlisted }}</h3>
    <p class="soft">{{ t.unlistedHow }}</p>
    <p v-if="proposalCount > 1">
      <button type="button" class="button" :disabled="busy" @click="emit('choose', proposals)">
        {{ t.acceptAll(proposalCount) }}
      </button>
    </p>
    <ul>
      <li v-for="each in departments" :key="each.code">
        <SelectField
          :id="`same-${each.code}`"
          :model-value="each.chosen ?? null"
          :label="each.name_zh"
          :hint="describe(each)"
          :options="listOptions(each)"
          :disabled="busy"
          @update:model-value="emit('choose', { [each.code]: $event })"
        >
          <option :value="null">{{ t.notListed }}</option>
        </SelectField>
        <button
          v-if="each.likely"
          type="button"
          class="button"
          :disabled="busy"
          @click="emit('choose', { [each.code]: each.likely })"
        >
          {{ t.acceptLikely(nameOf(each.likely)) }}
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
h3 {
  margin: var(--gap-3) 0 var(--gap-2);
  font-size: var(--size-m);
}
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(18rem, 100%), 1fr));
  gap: var(--gap-3);
  margin-top: var(--gap-3);
}
li button {
  margin-top: var(--gap-2);
  white-space: normal;
}
</style>

<script setup lang="ts">
import { computed } from 'vue'
import type { UnitRow } from '../../api/types'
import { t } from './words'

/** Shows how every row of a list of units was understood, those that need a look first. */
const { units } = defineProps<{ units: UnitRow[] }>()
const emit = defineEmits<{ choose: [same: Record<string, null>] }>()

const VERDICTS = ['skipped', 'same', 'community', 'new', 'unchanged'] as const
const ROWS_SHOWN = 5

const groups = computed(() =>
  VERDICTS.map(verdict => ({ verdict, units: units.filter(each => each.verdict === verdict) })).filter(
    group => group.units.length,
  ),
)
const twiceNamed = computed(() => units.filter(each => each.verdict === 'new' && each.other_names?.length))
const countOf = (group: (typeof groups.value)[number]): number =>
  group.verdict === 'skipped' ? group.units.reduce((sum, each) => sum + each.rows.length, 0) : group.units.length

function listRemarks(unit: UnitRow): string[] {
  if (unit.reason) return [t.skipReasons[unit.reason]]
  if (unit.verdict === 'community') {
    return [!unit.community && t.unknownCommunity, unit.same_as && t.communityAsDepartment(unit.same_as)].filter(
      each => typeof each === 'string',
    )
  }
  const spellings = (unit.written ?? []).filter(each => each !== unit.name_zh)
  return [
    unit.verdict === 'same' && unit.same_as && t.sameAs(unit.same_as, unit.same_as !== unit.name_zh),
    spellings.length > 0 && t.writtenAs(spellings),
    unit.supervisor && t.streetOffice(unit.places ?? 0, unit.supervisor),
  ].filter(each => typeof each === 'string')
}
</script>

<template>
  <section v-if="twiceNamed.length">
    <h3>{{ t.twiceNamed(twiceNamed.length) }}</h3>
    <p class="soft">{{ t.twiceNamedHow }}</p>
    <ul>
      <li v-for="unit in twiceNamed" :key="unit.rows[0]">
        {{ t.nameTaken(unit.number ?? '', unit.name_zh ?? '', unit.other_names ?? []) }}
      </li>
    </ul>
  </section>
  <section v-for="group in groups" :key="group.verdict">
    <h3>{{ t.verdicts[group.verdict](countOf(group)) }}</h3>
    <p v-if="group.verdict === 'community'" class="soft">{{ t.communitiesHow }}</p>
    <p v-if="group.verdict === 'new'" class="soft">{{ t.newUnitsHow }}</p>
    <ul>
      <li v-for="unit in group.units" :key="unit.rows[0]">
        <p>
          <strong>{{ unit.name_zh }}</strong>
          {{ ' ' }}
          <span class="soft">
            <template v-if="unit.number">{{ t.numbered(unit.number) }} ·</template>
            {{ t.inRows(unit.rows.slice(0, ROWS_SHOWN), unit.rows.length) }}
          </span>
        </p>
        <p v-for="remark in listRemarks(unit)" :key="remark">{{ remark }}</p>
        <button v-if="unit.guessed" type="button" class="button" @click="emit('choose', { [unit.guessed]: null })">
          {{ t.notTheSame(unit.same_as ?? '') }}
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
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>

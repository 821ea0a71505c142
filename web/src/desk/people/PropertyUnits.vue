<script setup lang="ts">
import type { UnitView } from '../../api/types'
import { formatFullDate } from '../../time/format'
import { inChinese } from '../../words/words'
import { t } from './words'

/** Flats, shops and parking spaces, each with its area and its owners. */
defineProps<{ units: UnitView[] }>()
const emit = defineEmits<{ choose: [key: string] }>()

const formatArea = (hundredths: number) =>
  `${new Intl.NumberFormat(inChinese() ? 'zh-CN' : 'en', { maximumFractionDigits: 2 }).format(hundredths / 100)} m²`
</script>

<template>
  <ul>
    <li v-for="unit in units" :key="unit.unit_id">
      <p class="unit">
        <strong>{{ t.uses[unit.use] }}</strong>
        {{ ' ' }}
        <span>{{ formatArea(unit.area_hundredths_m2) }}</span>
        {{ ' ' }}
        <span v-if="units.length > 1 && unit.code !== unit.place" class="soft">{{ unit.code }}</span>
      </p>
      <ul>
        <li v-for="owner in unit.owners" :key="owner.owner_id" class="owner">
          <span v-if="owner.organisation">{{ owner.name }}</span>
          <button v-else type="button" class="button plain" @click="emit('choose', owner.owner_id)">
            {{ owner.name }}
          </button>
          <strong v-if="owner.has_died">{{ t.died }}</strong>
          <span class="soft">{{ t.ownsSince(formatFullDate(owner.since)) }}</span>
        </li>
      </ul>
    </li>
  </ul>
</template>

<style scoped>
.unit {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-4);
  padding: var(--gap-3) var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
.owner {
  display: flex;
  align-items: center;
  gap: var(--gap-4);
  min-height: var(--touch);
  padding: 0 var(--gap-2);
}
.owner .button {
  margin-left: calc(-1 * var(--gap-4));
}
</style>

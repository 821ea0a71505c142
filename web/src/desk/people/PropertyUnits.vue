<script setup lang="ts">
import type { UnitView } from '../../api/types'
import type { Members } from '../../care/history/history'
import RegisterLink from '../../district/RegisterLink.vue'
import { formatFullDate } from '../../time/format'
import Tag from '../../ui/Tag.vue'
import { inChinese } from '../../words/words'
import { t } from './words'

/** Flats, shops and parking spaces with their areas and owners, as rows of a list of facts. */
const props = defineProps<{ units: readonly UnitView[]; members?: Members | undefined }>()

const formatArea = (hundredths: number) =>
  `${new Intl.NumberFormat(inChinese() ? 'zh-CN' : 'en', { maximumFractionDigits: 2 }).format(hundredths / 100)} m²`
const nameOfOwner = ({ owner_id, name }: UnitView['owners'][number]) =>
  props.members?.find(({ person_id }) => person_id === owner_id)?.name ?? name
</script>

<template>
  <template v-for="unit in units" :key="unit.unit_id">
    <dt>{{ t.uses[unit.use] }}</dt>
    <dd>
      {{ formatArea(unit.area_hundredths_m2) }}
      <span v-if="units.length > 1 && unit.code !== unit.place" class="soft">{{ unit.code }}</span>
    </dd>
    <dt v-if="unit.owners.length">{{ t.owners }}</dt>
    <dd v-if="unit.owners.length">
      <div v-for="owner in unit.owners" :key="owner.owner_id" class="owner">
        <RegisterLink :person="owner.organisation ? null : owner.owner_id">{{ nameOfOwner(owner) }}</RegisterLink>
        {{ ' ' }}
        <Tag v-if="owner.has_died">{{ t.died }}</Tag>
        <p class="soft">{{ t.ownsSince(formatFullDate(owner.since)) }}</p>
      </div>
    </dd>
  </template>
</template>

<script setup lang="ts">
import { useQuery } from '../../api/query'
import { nameOf } from '../../words/words'
import LocalOffices from './LocalOffices.vue'
import Office from './Office.vue'
import { t } from './words'

/** Whom to ring or visit for a `place`, for anybody. The district's numbers need no place. `plain` is for a sheet. */
defineProps<{ place: string; ownGrid?: string | null | undefined; plain?: boolean }>()
/** The same in every city, for a district that has entered no number of its own. */
const HOTLINE = '12345'
const district = useQuery(() => '/district', { skipRefreshAll: true, stored: true }).data
</script>

<template>
  <section class="stack" :class="{ card: !plain }">
    <h2 v-if="!plain">{{ t.whom }}</h2>
    <LocalOffices v-if="place" :place="place" :own-grid="ownGrid" />
    <Office
      v-for="each in district?.phones"
      :key="each.number"
      :of="nameOf(district!)"
      :name="each.label"
      :office="each"
    />
    <Office
      v-if="district && !district.phones?.length"
      :of="t.hotlineHow"
      :name="t.hotline"
      :office="{ number: HOTLINE }"
    />
    <slot />
  </section>
</template>

<script setup lang="ts">
import { computed } from 'vue'
import { useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from '../../care/round/words'
import { highestCertainty } from '../../ui/danger/certainty'
import DangerBar from '../../ui/danger/DangerBar.vue'

// A banner on a grid worker's home page that links to the grid's active dangers.

const dangers = useListQuery(url('/cases', { live_danger: true, order: 'due' })).data
const certainty = computed(() => highestCertainty(dangers.value?.items ?? []))
const text = computed(() => (certainty.value === 'certain' ? t.dangers : t.possibleDangers))
</script>

<template>
  <DangerBar :text="dangers?.items.length ? text : ''" :certainty="certainty" :action="t.seeDangers" href="/today" />
</template>

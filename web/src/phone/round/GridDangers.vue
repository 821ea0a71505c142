<script setup lang="ts">
import { useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from '../../care/round/words'
import DangerBar from '../../ui/DangerBar.vue'

// A banner on a grid worker's home page that links to the grid's active dangers.

const dangers = useListQuery(url('/cases', { live_danger: true })).data
</script>

<template>
  <DangerBar :text="dangers?.items.length ? t.dangers : ''" :action="t.seeDangers" href="/today" />
</template>

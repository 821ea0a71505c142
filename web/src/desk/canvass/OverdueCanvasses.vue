<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { t } from './words'

// Keeps overdue canvasses on the first page of the service centre, which answers for them.

const { data } = useQuery(() => '/canvasses', { canWait: true, skipRefreshAll: true })
const overdue = computed(() => data.value?.items.filter(each => each.is_overdue) ?? [])
</script>

<template>
  <p v-for="each in overdue" :key="each.canvass_id">
    <a :href="`/desk/canvasses#${each.canvass_id}`">{{ t.overdueNotice(each.title, each.remaining) }}</a>
  </p>
</template>

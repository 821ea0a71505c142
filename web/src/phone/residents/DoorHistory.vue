<script setup lang="ts">
import { useHistory, type Members } from '../../care/history/history'
import OpenMatters from '../../care/history/OpenMatters.vue'
import Timeline from '../../care/history/Timeline.vue'

/** A household's open matters and history, as far as its grid worker may read them. */
const { household } = defineProps<{ household: string; members: Members }>()
const query = useHistory({ place: household })
const history = query.data
</script>

<template>
  <OpenMatters class="card" :query="query" :members="members" compact />
  <Timeline v-if="history" class="card" :subject="{ place: household }" :first="history" :members="members" />
</template>

<script setup lang="ts">
import { formatProgress, formatTerms } from '../../care/canvass/labels'
import { t } from '../../care/canvass/words'
import LinkCard from '../../ui/LinkCard.vue'
import { useRunningCanvasses } from './canvasses'

// The running canvasses in a worker's day.

const { canvasses } = useRunningCanvasses()
</script>

<template>
  <section v-if="canvasses.length">
    <h2>{{ t.title }}</h2>
    <ul class="card-list">
      <LinkCard
        v-for="canvass in canvasses"
        :key="canvass.canvass_id"
        :href="`/canvasses/${canvass.canvass_id}`"
        :title="canvass.title"
        :note="formatTerms(canvass)"
        :state="formatProgress(canvass)"
        :waits="canvass.remaining > 0"
        :late="canvass.is_overdue"
      />
    </ul>
  </section>
</template>

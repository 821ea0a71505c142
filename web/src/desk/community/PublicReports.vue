<script setup lang="ts">
import Frame from '../Frame.vue'
import { t } from '../frame/words'
import Reports from './report/Reports.vue'

// 居务公开: a community's reports to its residents.
</script>

<template>
  <Frame :title="t.desks.publicReports"><Reports /></Frame>
</template>

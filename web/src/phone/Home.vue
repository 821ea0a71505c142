<script setup lang="ts">
import { may } from '../shell/session'
import Cases from './Cases.vue'
import Orders from './Orders.vue'
import Report from './Report.vue'
</script>

<template>
  <Orders v-if="may('department')" />
  <Report v-else-if="may('resident') || may('grid_worker')" />
  <Cases v-else />
</template>

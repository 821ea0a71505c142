<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { account, may } from '../shell/session'
import Report from './Report.vue'

// Most who open the first page come to report.
const Orders = defineAsyncComponent(() => import('./Orders.vue'))
const Cases = defineAsyncComponent(() => import('./Cases.vue'))
const FindCalls = defineAsyncComponent(() => import('../desk/calls/FindCalls.vue'))
</script>

<template>
  <Orders v-if="may('department')" />
  <Report v-else-if="may('resident') || may('grid_worker')" />
  <FindCalls v-else-if="account?.roles.join() === 'hotline'" />
  <Cases v-else />
</template>

<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { account, may } from '../shell/session'
import Cases from './Cases.vue'
import Orders from './Orders.vue'
import Report from './Report.vue'

const FindCalls = defineAsyncComponent(() => import('../desk/calls/FindCalls.vue'))
</script>

<template>
  <Orders v-if="may('department')" />
  <Report v-else-if="may('resident') || may('grid_worker')" />
  <FindCalls v-else-if="account?.roles.join() === 'hotline'" />
  <Cases v-else />
</template>

<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import MyCommunity from '../phone/home/MyCommunity.vue'
import { lazyPage } from '../router/router'
import { account, hasRole } from '../session/session'

// The first page for each role. Most users are residents, so only their page is loaded eagerly.

const Report = lazyPage(() => import('../phone/Report.vue'))
const GridDangers = defineAsyncComponent(() => import('../phone/round/GridDangers.vue'))
const Orders = lazyPage(() => import('../phone/Orders.vue'))
const Cases = lazyPage(() => import('./Cases.vue'))
const Window = lazyPage(() => import('../desk/window/Window.vue'))
</script>

<template>
  <Orders v-if="hasRole('department')" />
  <Report v-else-if="hasRole('grid_worker') || account?.by_window_code">
    <GridDangers v-if="hasRole('grid_worker')" />
  </Report>
  <MyCommunity v-else-if="hasRole('resident')" />
  <Window v-else-if="account?.roles.join() === 'hotline'" />
  <Cases v-else />
</template>

<script setup lang="ts">
import { api } from '../api/client'
import { desksOfMine, pageAt } from '../desk/desks'
import { tabsOf } from '../desk/frame/tabs'
import { navigate, lazyPage, path } from '../router/router'
import { hasRole } from '../session/session'

/** The page of the desk that the address names. Any other address is the first tab where something waits, or the checklist of a district that is not ready. */
const address = path.value.replace(/\/$/, '')
const load = pageAt(address)
const page = load && lazyPage(load)
const Home = lazyPage(() => import('./Home.vue'))
const mine = tabsOf(desksOfMine()).tabs
const PATIENCE_S = 2

async function goToWork() {
  const [counted, setup] = await Promise.all([
    api.get('/desks', { timeoutS: PATIENCE_S }).catch(() => null),
    hasRole('operator') ? api.get('/setup').catch(() => null) : null,
  ])
  if (setup && !setup.ready) return navigate('/desk/setup', 'replaceState')
  const busy = new Set<string>(counted?.items.filter(({ waiting }) => waiting).map(({ desk }) => desk))
  // A committee begins at its own page: the community's orders are mainly its clerks' work.
  if (hasRole('committee')) busy.add('decisions')
  navigate((mine.find(({ name }) => busy.has(name)) ?? mine[0]!).to, 'replaceState')
}
if (!page && mine.length) void goToWork()
</script>

<template>
  <component :is="page" v-if="page" />
  <Home v-else-if="!mine.length" />
</template>

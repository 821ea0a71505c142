<script setup lang="ts">
import { api } from '../api/client'
import { availableDesks, findDeskPage } from '../desk/desks'
import { splitTabs } from '../desk/frame/tabs'
import { navigate, lazyPage, path } from '../router/router'
import { hasRole } from '../session/session'

// Shows the desk page for the URL. Other URLs redirect to an unfinished setup, or to the first tab with work.

const address = path.value.replace(/\/$/, '')
const loadPage = findDeskPage(address)
const page = loadPage && lazyPage(loadPage)
const Home = lazyPage(() => import('./Home.vue'))
const tabs = splitTabs(availableDesks()).tabs
const TIMEOUT_S = 2

async function redirectToWork() {
  const [counts, setup] = await Promise.all([
    api.get('/desks', { timeoutS: TIMEOUT_S }).catch(() => null),
    hasRole('operator') ? api.get('/setup').catch(() => null) : null,
  ])
  if (setup && !setup.ready) return navigate('/desk/setup', 'replaceState')
  const desksWithWork = new Set<string>(counts?.items.filter(({ waiting }) => waiting).map(({ desk }) => desk))
  // A committee begins at its own page: the community's orders are mainly its clerks' work.
  if (hasRole('committee')) desksWithWork.add('decisions')
  navigate((tabs.find(({ name }) => desksWithWork.has(name)) ?? tabs[0]!).to, 'replaceState')
}
if (!page && tabs.length) void redirectToWork()
</script>

<template>
  <component :is="page" v-if="page" />
  <Home v-else-if="!tabs.length" />
</template>

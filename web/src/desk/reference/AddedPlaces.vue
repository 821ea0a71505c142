<script setup lang="ts">
import type { CommunityAdditions } from '../../api/types'
import { t } from './words'

/** The communities and grids that a file adds, by name. */
defineProps<{ communities: CommunityAdditions[] }>()

const shortName = (grid: string, community: string) =>
  grid.startsWith(community) ? grid.slice(community.length) : grid
</script>

<template>
  <ul>
    <li v-for="(community, index) in communities" :key="index">
      <p>
        <strong>{{ community.name_zh }}</strong>
        {{ ' ' }}
        <span class="soft">
          {{ [community.street, community.is_new ? '' : t.existing].filter(Boolean).join(' · ') }}
        </span>
      </p>
      <p>{{ community.grids.map(grid => shortName(grid, community.name_zh)).join(t.comma) || t.noGrids }}</p>
    </li>
  </ul>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
</style>

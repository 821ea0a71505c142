<script setup lang="ts">
import type { CommunityAdditions } from '../../api/types'
import { t } from './words'

/** The communities and grids that a file adds, by name. */
defineProps<{ communities: CommunityAdditions[] }>()

function describeGrid(grid: string, { name_zh, numbers }: CommunityAdditions): string {
  const name = grid.startsWith(name_zh) ? grid.slice(name_zh.length) : grid
  return numbers?.[grid] ? `${name} ${numbers[grid]}` : name
}
</script>

<template>
  <ul>
    <li v-for="(community, index) in communities" :key="index">
      <p>
        <strong>{{ community.name_zh }}</strong>
        {{ ' ' }}
        <span class="soft">
          {{
            [community.numbers?.[community.name_zh], community.street, community.is_new ? '' : t.existing]
              .filter(Boolean)
              .join(' · ')
          }}
        </span>
      </p>
      <p>{{ community.grids.map(grid => describeGrid(grid, community)).join(t.comma) || t.noGrids }}</p>
    </li>
  </ul>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
</style>

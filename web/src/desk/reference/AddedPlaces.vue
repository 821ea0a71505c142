<script setup lang="ts">
import { computed } from 'vue'
import type { CommunityAdditions } from '../../api/types'
import { t } from './words'

/** The communities and grids that a file adds, by name. Those of a street are folded under it. */
const { communities } = defineProps<{ communities: CommunityAdditions[] }>()
const streets = computed(() =>
  [...new Set(communities.map(each => each.street))].map(street => ({
    street,
    members: communities.filter(each => each.street === street),
  })),
)

function describeGrid(grid: string, { name_zh, numbers }: CommunityAdditions): string {
  const name = grid.startsWith(name_zh) ? grid.slice(name_zh.length) : grid
  return numbers?.[grid] ? `${name} ${numbers[grid]}` : name
}
</script>

<template>
  <component :is="street ? 'details' : 'div'" v-for="{ street, members } in streets" :key="street ?? ''">
    <summary v-if="street">
      {{ street }}
      <span class="soft">{{ t.inStreet(members.length) }}</span>
    </summary>
    <ul>
      <li v-for="(community, index) in members" :key="index">
        <p>
          <strong>{{ community.name_zh }}</strong>
          {{ ' ' }}
          <span class="soft">
            {{
              [community.numbers?.[community.name_zh], community.is_new ? '' : t.existing].filter(Boolean).join(' · ')
            }}
          </span>
        </p>
        <p>{{ community.grids.map(grid => describeGrid(grid, community)).join(t.comma) || t.noGrids }}</p>
      </li>
    </ul>
  </component>
</template>

<style scoped>
summary,
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
summary {
  cursor: pointer;
}
</style>

<script setup lang="ts">
import { computed } from 'vue'
import type { HomeView } from '../../api/types'
import { nameOf } from '../../words/words'
import { groupByFloor } from './floors'
import { t } from './words'

/** The flats of a building, by doorway and floor, with how many people live in each. */
const props = defineProps<{ homes: HomeView[]; vacant?: string[] | undefined }>()
const emit = defineEmits<{ choose: [key: string] }>()

const isInside = (home: HomeView, parent: HomeView) => home.code.startsWith(`${parent.code}-`)
/** Strip the parent's name from a home's name: `四矿小区1号楼1单元101` becomes `101`. */
const shortName = (home: HomeView, parent: HomeView | undefined) =>
  nameOf(home)
    .replace(nameOf(parent), '')
    .replace(/^[\s,，]+/, '')

const [building] = props.homes
const doorways = computed(() =>
  props.homes
    .filter(({ tier }) => tier === 'doorway')
    .map(doorway => ({
      doorway,
      name: shortName(doorway, building) || nameOf(doorway),
      floors: groupByFloor(
        props.homes
          .filter(home => home.tier === 'household' && isInside(home, doorway))
          .map(home => ({ ...home, name: shortName(home, doorway) })),
      ),
    })),
)
</script>

<template>
  <p v-if="!doorways.length" class="aside">{{ t.noHomes }}</p>
  <div v-else class="building">
    <section v-for="{ doorway, name, floors } in doorways" :key="doorway.code">
      <h3>{{ name }}</h3>
      <div v-for="{ floor, doors } in floors" :key="floor" class="floor">
        <span class="soft">{{ floor ? t.floor(floor) : '' }}</span>
        <ul>
          <li v-for="home in doors" :key="home.code">
            <button type="button" class="button" :class="{ empty: !home.residents }" @click="emit('choose', home.code)">
              <span>{{ home.name }}</span>
              <small v-if="vacant?.includes(home.code)">{{ t.vacant }}</small>
              <small v-else>{{ home.residents ? t.count(home.residents) : t.nobodyHome }}</small>
            </button>
          </li>
        </ul>
      </div>
    </section>
  </div>
</template>

<style scoped>
.building {
  display: grid;
  gap: var(--gap-8) var(--gap-6);
  grid-template-columns: repeat(auto-fill, minmax(16rem, 1fr));
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
.floor {
  display: grid;
  align-items: center;
  padding: var(--gap-1) 0;
  border-top: 1px solid var(--line);
  grid-template-columns: 2.5rem minmax(0, 1fr);
}
ul {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(auto-fit, minmax(6rem, 1fr));
}
.button {
  justify-content: space-between;
  width: 100%;
  padding: 0 var(--gap-3);
  border-color: var(--line);
  font-variant-numeric: tabular-nums;
}
small {
  color: var(--ink-soft);
  font-weight: 400;
}
.empty {
  background: none;
  color: var(--ink-soft);
}
</style>

<script setup lang="ts">
import { computed } from 'vue'
import { COMMUNITY_DEPARTMENT } from '../../case/steering/dutyUnit'
import { nameOfCode } from '../../district/names'
import { account } from '../../session/session'
import { currentCasesUrl } from './links'
import { countNow, readOverview } from './overview'
import { t } from './words'

/** Under a street office's 待办: the open cases of its area, and which units have them. */
defineProps<{ street: string }>()
const { overview } = readOverview()

const total = computed(() => (overview.value ? countNow(overview.value, 'cases') : 0))
const counts = computed(() => {
  const units = overview.value?.departments ?? []
  const ledBy = (name: string, department: string) => ({
    name,
    open: units.find(({ group }) => group === department)?.open ?? 0,
    to: currentCasesUrl({ department }),
  })
  const local = [ledBy(t.ledBy.own, account.value?.department ?? ''), ledBy(t.ledBy.community, COMMUNITY_DEPARTMENT)]
  const rest = local.reduce((left, { open }) => left - open, total.value)
  return [...local, { name: t.ledBy.others, open: rest, to: undefined }]
})
</script>

<template>
  <section v-if="overview" class="street-counts">
    <header>
      <h2>{{ t.areaOpen(nameOfCode(street)) }}</h2>
      <a :href="currentCasesUrl({})">{{ t.cases(String(total)) }}</a>
    </header>
    <component :is="to ? 'a' : 'p'" v-for="{ name, open, to } in counts" :key="name" class="count" :href="to">
      <strong>{{ open }}</strong>
      <span class="soft">{{ name }}</span>
    </component>
  </section>
</template>

<style scoped>
.street-counts {
  display: grid;
  flex: none;
  gap: var(--gap-2);
  padding: var(--gap-3) var(--pad);
  border-top: 1px solid var(--line);
  grid-template-columns: repeat(3, auto);
}
header {
  display: flex;
  justify-content: space-between;
  grid-column: 1 / -1;
}
h2 {
  font-size: var(--size-m);
}
.count {
  display: grid;
  color: inherit;
  font-size: var(--size-s);
  text-decoration: none;
}
strong {
  font-size: var(--size-xl);
}
</style>

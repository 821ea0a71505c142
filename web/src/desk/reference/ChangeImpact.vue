<script setup lang="ts">
import { computed } from 'vue'
import PageSection from '../../ui/layout/PageSection.vue'
import { changeImpact } from './data'
import { t } from './words'

/** Shows the open cases and the staff that a change would affect. */
const props = defineProps<{ kind: string; code: string }>()

const MAX_NAMES = 8
const impact = computed(() => changeImpact(props.kind, props.code))
</script>

<template>
  <PageSection :heading="t.touches">
    <p v-if="impact.cases">
      <strong>{{ t.cases(impact.cases) }}</strong>
      <br />
      <span class="soft">{{ t.casesStay[kind] }}</span>
    </p>
    <p v-else>{{ t.noCases }}</p>
    <template v-if="impact.people.length">
      <p class="label">{{ t.people }}</p>
      <ul>
        <li v-for="person in impact.people.slice(0, MAX_NAMES)" :key="person.id">
          <a :href="`/accounts#${person.id}`">{{ person.name }}</a>
        </li>
        <li v-if="impact.people.length > MAX_NAMES" class="soft">{{ t.more(impact.people.length) }}</li>
      </ul>
      <p v-if="kind === 'place'" class="soft">{{ t.peopleHow }}</p>
    </template>
  </PageSection>
</template>

<style scoped>
ul {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-1) var(--gap-3);
}
</style>

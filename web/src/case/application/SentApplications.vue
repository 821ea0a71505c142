<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import ApplicationCards from './ApplicationCards.vue'
import { t } from './sending/words'

/** The applications that residents have sent and the window has to check, oldest first. */
const { data } = useQuery(() => '/applications')
const items = computed(() => (data.value?.items ?? []).filter(each => each.to_check).reverse())
</script>

<template>
  <section v-if="items.length" class="stack unprinted" :aria-label="t.waiting">
    <h3>{{ t.waiting }}</h3>
    <ApplicationCards :items="items" />
  </section>
</template>

<style scoped>
section {
  margin-top: var(--gap-4);
}
</style>

<script setup lang="ts">
import { t } from '../../../decisions/assembly/words'
import RepresentativeList from './RepresentativeList.vue'

/** The register of representatives on a page of its own. */
</script>

<template>
  <article class="stack">
    <h2>{{ t.register }}</h2>
    <p class="soft">{{ t.registerHow }}</p>
    <RepresentativeList />
  </article>
</template>

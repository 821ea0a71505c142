<script setup lang="ts">
import { t } from '../../../decisions/assembly/words'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import RepresentativeList from './RepresentativeList.vue'

/** The register of representatives on a page of its own. */
</script>

<template>
  <PageLayout :heading="t.register" narrow>
    <template #meta>{{ t.registerHow }}</template>
    <RepresentativeList />
  </PageLayout>
</template>

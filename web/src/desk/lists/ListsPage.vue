<script setup lang="ts">
import { nameOfCode } from '../../district/names'
import PageLayout from '../../ui/layout/PageLayout.vue'
import CommunityPicker from '../people/CommunityPicker.vue'
import { canSeeFacts } from '../people/register'
import CommunityCounts from './CommunityCounts.vue'
import ResidentTable from './ResidentTable.vue'

/** 人数和名单: the service centre's lists of residents, and the numbers that everybody else gets. */
const community = defineModel<string>('community', { required: true })
</script>

<template>
  <PageLayout v-if="canSeeFacts()">
    <ResidentTable :title="nameOfCode(community)" :within="[community]" />
  </PageLayout>
  <PageLayout v-else :heading="nameOfCode(community)">
    <template #buttons><CommunityPicker v-model="community" /></template>
    <CommunityCounts :key="community" :community="community" />
  </PageLayout>
</template>

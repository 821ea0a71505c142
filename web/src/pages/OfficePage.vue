<script setup lang="ts">
import OfficePanel from '../elections/office/OfficePanel.vue'
import { t } from '../elections/office/words'
import { hasDesk, pathSegments } from '../router/router'
import PageLayout from '../ui/layout/PageLayout.vue'
import PageFrame from './PageFrame.vue'

// The posts that an election has filled: where winners collect their accounts and record the handover.
</script>

<template>
  <PageFrame :desk="hasDesk" :title="t.office" back="/">
    <PageLayout v-if="hasDesk" :heading="t.office" narrow>
      <OfficePanel :key="pathSegments[2]!" :election-id="pathSegments[2]!" />
    </PageLayout>
    <div v-else class="stack">
      <h1>{{ t.office }}</h1>
      <OfficePanel :key="pathSegments[2]!" :election-id="pathSegments[2]!" />
    </div>
  </PageFrame>
</template>

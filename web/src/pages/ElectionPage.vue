<script setup lang="ts">
import Election from '../elections/Election.vue'
import { t } from '../elections/words'
import { hasDesk, id, wideScreen } from '../router/router'
import PageLayout from '../ui/layout/PageLayout.vue'
import PageFrame from './PageFrame.vue'

// An election's own page, for its election committee, the staff, the district and residents.

const electionId = id.value
const isAtDesk = hasDesk.value && wideScreen.matches
</script>

<template>
  <PageFrame :desk="isAtDesk" :title="t.title" :back="hasDesk ? '/' : '/decide'" wide>
    <PageLayout v-if="isAtDesk"><Election :election-id="electionId" /></PageLayout>
    <Election v-else :election-id="electionId" />
  </PageFrame>
</template>
